import type { Language } from '../../common/model/text.ts';
import { type ExploreWording, exploreWordings } from '../messages/explore-wordings.ts';
import { assumptionTexts, settingTexts } from './assumptions.ts';
import { type CheckedExploration, listFailures, needsMatrix } from './checked.ts';
import { buildChecklist, type ChecklistRow, type FailureSummary, summarizeFailure } from './checklist.ts';
import { causeTexts, shortestTitle, summarizeSteps, violationTexts } from './counterexample.ts';
import { passAssumptionTexts, passCoverageTexts, untestedTexts } from './coverage.ts';
import { drainTexts } from './drain.ts';
import { type ErrorSummary, summarizeErrors } from './errors.ts';
import { type CounterexampleView, summarizeFirstExample } from './first-example.ts';
import { buildFootnotes, buildMatrix, type Matrix } from './matrix.ts';
import { coverageTexts, formatCount, formatHeading, notFoundText, verdictText } from './summary.ts';

/** The report of `explore` as plain data, for a page to lay out. */
export interface ExplorationView {
  readonly heading: string;
  readonly verdict: string;
  readonly checklist: readonly ChecklistRow[];
  /** `scenario` is the counterexample, as `explore --save` writes it. */
  readonly failures: readonly (FailureSummary & { readonly scenario: string | null })[];
  /** The writes that a pass did not test. */
  readonly warnings: readonly string[];
  /** What a pass covered. */
  readonly covered: readonly string[];
  readonly errors: readonly ErrorSummary[];
  readonly shortest: CounterexampleView | null;
  readonly matrix: Pick<Matrix, 'heading' | 'rows' | 'notes'> & { readonly title: string };
  readonly statistics: {
    readonly title: string;
    readonly coverage: readonly string[];
    readonly heading: readonly string[];
    readonly rows: readonly (readonly string[])[];
  };
}

export function explorationView(name: string, exploration: CheckedExploration, lang: Language): ExplorationView {
  const wording = withoutFlags(exploreWordings[lang]);
  const texts = wording.exploration;
  const { counterexample, ends } = exploration;
  const matrix = buildMatrix([{ name, exploration }], wording);
  const lacksExample = !counterexample && ends.some(({ violated }) => violated.length > 0);
  return {
    heading: formatHeading(exploration, name, lang),
    verdict: [verdictText(exploration, wording), ...(lacksExample ? [notFoundText(exploration, wording)] : [])].join(
      ' ',
    ),
    checklist: buildChecklist(exploration, wording),
    failures: listFailures(exploration).map((failure) => ({
      ...summarizeFailure(failure, exploration, wording),
      scenario: failure.counterexample?.text ?? null,
    })),
    warnings: untestedTexts(exploration, 'warning', wording),
    covered: [
      ...(exploration.suggestedInvariant ? [exploration.suggestedInvariant] : []),
      ...passCoverageTexts(exploration, wording),
      ...passAssumptionTexts(exploration, lang),
    ],
    errors: summarizeErrors(exploration, wording, lang),
    shortest: counterexample && {
      title: shortestTitle(counterexample, wording),
      steps: summarizeSteps(counterexample, exploration, wording, lang),
      findings: [
        ...drainTexts(counterexample, wording, lang).flat(),
        ...violationTexts(counterexample, exploration, wording),
        ...causeTexts(exploration, wording),
        ...settingTexts(counterexample, wording),
        ...assumptionTexts(counterexample, exploration, wording),
      ],
    },
    matrix: {
      title: texts.singleFaultHeading,
      heading: matrix.heading,
      rows: needsMatrix(exploration) ? matrix.rows : [],
      notes: needsMatrix(exploration) ? buildFootnotes(matrix, wording) : [],
    },
    statistics: {
      title: texts.statistics,
      coverage: coverageTexts(exploration, wording, lang),
      heading: [texts.schedules, texts.violated],
      rows: ends.map(({ count, violated }) => [formatCount(count, lang), violated.join(', ') || texts.nothing]),
    },
  };
}

/** The counterexample of a search that is still running. */
export function firstCounterexampleView(soFar: CheckedExploration, lang: Language): CounterexampleView {
  return summarizeFirstExample(soFar, withoutFlags(exploreWordings[lang]));
}

/** Replaces the messages that suggest command-line flags, which a page does not have. */
function withoutFlags(wording: ExploreWording): ExploreWording {
  const { exploration } = wording;
  const { notFound, options, excludeShutdown, conditions, ...outcome } = exploration.inPage;
  const coverage = { ...exploration.coverage, options: { ...exploration.coverage.options, ...options } };
  return {
    ...wording,
    exploration: {
      ...exploration,
      notFound,
      coverage,
      conditions: { ...exploration.conditions, ...conditions },
      shutdown: { ...exploration.shutdown, exclude: excludeShutdown },
      outcome: { ...exploration.outcome, ...outcome },
    },
  };
}
