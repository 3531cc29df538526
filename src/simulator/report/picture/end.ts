import { limits } from '../../../common/base/limits.ts';
import { quoteForPosix } from '../../../common/text/visible.ts';
import type { CheckedInvariant, Run } from '../../engine/run.ts';
import { invariantTraits } from '../../invariants/registry.ts';
import type { PictureEnd } from '../../picture/picture.ts';
import { listExternalHandlers } from '../../scenario/external-handlers.ts';
import { problemsOf } from '../../stored/problems/problems.ts';
import { eventsOf } from '../../trace/steps.ts';
import { describeHandlerBugs } from '../findings/external-handler.ts';
import { explainNotExercised } from '../findings/not-exercised.ts';
import { showsAuthorTexts } from '../narration/author-texts.ts';
import { isExperiment, withoutExpectedViolations } from '../narration/experiment.ts';
import type { Report } from '../report.ts';
import { deadLetterTexts } from '../run-report/dead-letters.ts';
import { describeExperimentEnd } from '../run-report/experiment-end.ts';
import { missingIdTexts } from '../run-report/missing-ids.ts';
import { runVerdictText } from '../run-report/run-verdict.ts';
import { suggestionsFor } from '../run-report/suggestions.ts';
import { evidenceTexts, invariantReasons } from '../run-report/verdicts.ts';
import { formats, sentence, sentences } from './local-text.ts';
import { verdictText } from './verdict-text.ts';

export function buildPictureEnd(report: Report, run: Run): PictureEnd {
  const { scenario, options } = report;
  const hasExternalHandler = listExternalHandlers(scenario).size > 0;
  const blocked = eventsOf(run.trace, 'run-ended')
    .flatMap((ended) => ended.blocked)
    .join(', ');
  if (isExperiment(scenario, options)) return buildExperimentEnd(report, run, blocked);
  return {
    summary: sentence(({ wording }) =>
      hasExternalHandler ? wording.programReport.verdict[run.verdict] : runVerdictText([run], wording),
    ),
    invariants: run.invariants
      .filter(({ applies }) => applies)
      .map((invariant) => buildVerdict(invariant, run, hasExternalHandler)),
    problems: sentences((format) => [
      ...problemsOf(run, format.wording, limits.report).map(({ text }) => text),
      ...invariantReasons(run, format),
      ...(run.verdict === 'as-expected' ? [] : missingIdTexts(run, format)),
      ...describeHandlerBugs(run, format.wording),
      blocked && format.wording.atEnd.stillBlocked(blocked),
    ]),
    teaches: showsAuthorTexts(scenario, options.variant) && run.verdict === 'as-expected' ? scenario.teaches : null,
    next: buildSuggestions(report),
  };
}

function buildExperimentEnd(report: Report, run: Run, blocked: string): PictureEnd {
  return {
    summary: sentence(({ wording }) => wording.experiment.summary),
    invariants: withoutExpectedViolations(run)
      .invariants.filter(({ applies }) => applies)
      .map((invariant) => buildVerdict(invariant, run, false))
      // Why an invariant had nothing to check matters only to the author.
      .map((verdict) => (verdict.verdict === 'not-exercised' ? { ...verdict, evidence: [] } : verdict)),
    problems: [],
    differences: sentences((format) => [
      ...describeExperimentEnd(run, report.writtenRuns, format),
      blocked && format.wording.atEnd.stillBlocked(blocked),
    ]),
    teaches: null,
    next: buildSuggestions(report),
  };
}

function buildVerdict(
  invariant: CheckedInvariant,
  run: Run,
  hasExternalHandler: boolean,
): PictureEnd['invariants'][number] {
  const { name, verdict, expectsViolation } = invariant;
  const text =
    verdict === 'not-exercised' ? sentence(({ words }) => words.notExercised(name)) : verdictText(name, verdict, run);
  const skippedColumns = invariant.columns?.skipped.join(', ') ?? '';
  const evidence = sentences((format) => [
    ...evidenceTexts(invariant, format, run, { isMessageShown: true }),
    verdict === 'not-exercised' && explainNotExercised(invariant, format.wording),
    hasExternalHandler && expectsViolation && format.wording.programReport.unavoidable(name),
    skippedColumns && format.words.skippedColumns(skippedColumns),
    ...(invariantTraits(name)?.reportsLostEvents ? deadLetterTexts(run.world, format) : []),
  ]);
  return { name, verdict, expected: (verdict === 'violated') === expectsViolation, text, evidence };
}

const lessonInRunCommand = /^run (\S+)$/;
const variantInCompareCommand = /^compare .* (\S+)$/;

/** Builds the suggested commands. A page contains every branch, so none of them switches branches. */
function buildSuggestions({ scenario, runs, options }: Report): PictureEnd['next'] {
  // The trace must not depend on the platform, or on the folder that the file is in.
  const fileName = options.target.replace(/^.*[\\/]/, '');
  const report = { scenario, runs, options: { ...options, target: fileName } };
  const suggestions = {
    en: suggestionsFor(report, runs, formats.en, quoteForPosix),
    ru: suggestionsFor(report, runs, formats.ru, quoteForPosix),
  };
  return suggestions.en.map(({ command }, index) => {
    const lesson = lessonInRunCommand.exec(command)?.[1];
    const variant = variantInCompareCommand.exec(command)?.[1];
    return {
      text: sentence(({ language }) => suggestions[language][index]?.why ?? ''),
      command: `inbox-sim ${command}`,
      ...(lesson && { lesson }),
      ...(variant && { lesson: scenario.id, variant }),
    };
  });
}
