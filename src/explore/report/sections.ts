// What the report of a search says about each failure, in order. The text and the Markdown report only lay it out.

import type { Language } from '../../common/model/text.ts';
import type { BugPatternKind } from '../../simulator/bug-patterns/bug-patterns.ts';
import { logLines } from '../../simulator/report/findings/external-handler.ts';
import { exploreWordings } from '../messages/explore-wordings.ts';
import { assumptionTexts, settingTexts } from './assumptions.ts';
import { type CheckedExploration, listFailures } from './checked.ts';
import { summarizeFailure } from './checklist.ts';
import { causeTexts, type StepSummary, shortestTitle, summarizeSteps, violationTexts } from './counterexample.ts';
import { untestedTexts } from './coverage.ts';
import { drainTexts } from './drain.ts';
import { summarizeErrors } from './errors.ts';
import { loggedErrorTexts } from './logged-errors.ts';
import { moduleWarningTexts } from './modules.ts';
import { notFoundText } from './summary.ts';
import { type ReportedUncaught, uncaughtTexts, uncaughtTitle } from './uncaught.ts';

/** An exploration, named after its variant or else its scenario. */
export interface NamedExploration {
  readonly name: string;
  readonly exploration: CheckedExploration;
  /** The command that replays the counterexample, if there is one. */
  readonly replay: string | null;
  /** The commands that replay the schedules in `exploration.errors`. */
  readonly errorReplays?: readonly string[];
  /** The command that replays each failed condition. */
  readonly failureReplays?: readonly (string | null)[];
  /** The command that repeats this search with every condition. */
  readonly thoroughCommand?: string;
  readonly uncaught?: readonly ReportedUncaught[];
  /** Bug patterns detected in an external handler that violated no invariant. */
  readonly warnings?: readonly BugPatternKind[];
}

export type Block =
  /** `name` is that of the exploration. A `notice` stands in for a section. */
  | { readonly kind: 'heading' | 'notice'; readonly text: string; readonly name?: string; readonly isWarning?: true }
  /** A `detail` belongs to the finding above it. */
  | { readonly kind: 'paragraph' | 'advice' | 'detail'; readonly text: string }
  /** Only a terminal shows the `mark`. */
  | { readonly kind: 'finding'; readonly text: string; readonly mark?: string; readonly isWarning?: true }
  | { readonly kind: 'steps'; readonly steps: readonly StepSummary[] }
  /** Each list is a sentence, followed by its items. */
  | { readonly kind: 'lists'; readonly lists: readonly (readonly string[])[] }
  | { readonly kind: 'log'; readonly lines: readonly string[] }
  | { readonly kind: 'replay'; readonly command: string | null | undefined };

function toBlocks(kind: 'paragraph' | 'advice' | 'detail' | 'finding', texts: readonly string[]): Block[] {
  return texts.map((text) => ({ kind, text }));
}

/** The warnings that follow the checklist. */
export function listResultWarnings({ exploration }: NamedExploration, lang: Language): string[] {
  return [
    ...untestedTexts(exploration, 'warning', exploreWordings[lang]),
    ...moduleWarningTexts(exploration.scenario, lang),
  ];
}

export function listFailureBlocks(explorations: readonly NamedExploration[], lang: Language): Block[] {
  return [describeCounterexample, describeUncaught, describeConditions, describeErrors].flatMap((describe) =>
    explorations.flatMap((exploration) => describe(exploration, lang)),
  );
}

function describeCounterexample({ name, exploration, replay }: NamedExploration, lang: Language): Block[] {
  const wording = exploreWordings[lang];
  const { counterexample, ends } = exploration;
  if (!counterexample) {
    const hasViolation = ends.some(({ violated }) => violated.length > 0);
    return hasViolation ? [{ kind: 'notice', text: notFoundText(exploration, wording), name }] : [];
  }
  return [
    { kind: 'heading', text: shortestTitle(counterexample, wording), name },
    { kind: 'steps', steps: summarizeSteps(counterexample, exploration, wording, lang) },
    { kind: 'lists', lists: drainTexts(counterexample, wording, lang) },
    ...toBlocks('finding', violationTexts(counterexample, exploration, wording)),
    ...toBlocks('paragraph', causeTexts(exploration, wording)),
    ...toBlocks('advice', settingTexts(counterexample, wording)),
    ...toBlocks('advice', assumptionTexts(counterexample, exploration, wording)),
    { kind: 'lists', lists: loggedErrorTexts(counterexample.run, lang) },
    { kind: 'log', lines: logLines(counterexample.run, wording) },
    { kind: 'replay', command: replay },
  ];
}

function describeUncaught({ uncaught = [] }: NamedExploration, lang: Language): Block[] {
  return uncaught.flatMap((example): Block[] => {
    const [problem = '', ...details] = uncaughtTexts(example, lang);
    return [
      { kind: 'heading', text: uncaughtTitle[lang] },
      { kind: 'finding', text: problem, mark: '✗ ' },
      ...toBlocks('detail', details),
      { kind: 'replay', command: example.replay },
    ];
  });
}

function describeConditions({ name, exploration, failureReplays = [] }: NamedExploration, lang: Language): Block[] {
  return listFailures(exploration).flatMap((failure, index): Block[] => {
    const summary = summarizeFailure(failure, exploration, exploreWordings[lang]);
    return [
      { kind: 'heading', text: summary.title, name },
      { kind: 'paragraph', text: summary.situation },
      ...toBlocks('finding', summary.findings),
      ...toBlocks('paragraph', summary.cause),
      { kind: 'steps', steps: summary.steps },
      { kind: 'lists', lists: [...summary.drain, ...summary.log] },
      ...toBlocks('advice', summary.advice),
      { kind: 'replay', command: failureReplays[index] },
    ];
  });
}

function describeErrors({ name, exploration, errorReplays = [] }: NamedExploration, lang: Language): Block[] {
  return summarizeErrors(exploration, exploreWordings[lang], lang).flatMap(
    ({ title, steps, finding }, index): Block[] => [
      { kind: 'heading', text: title, name, isWarning: true },
      { kind: 'steps', steps },
      { kind: 'finding', text: finding, mark: '! ', isWarning: true },
      { kind: 'replay', command: errorReplays[index] },
    ],
  );
}
