import { explain } from '../causes/explain.ts';
import type { BaselineSummary, ScheduleResult } from '../model/result.ts';
import { isOverlapWorkload, replayId } from '../model/schedule.ts';
import { isUntested } from '../verdict/severity.ts';
import { reportedDifferences } from '../verdict/symptoms.ts';
import { backoffText } from './backoff.ts';
import { collectEvidence, findIgnoreEntries, suggestDeclaration } from './bug-entry.ts';
import { factLines } from './bug-lines.ts';
import { suggestIgnore, suggestionLines } from './config-suggestion.ts';
import { rankDifferences } from './difference-ranking.ts';
import { differenceLines } from './differences.ts';
import { boundText, untestedText } from './evidence.ts';
import { explainDiagnosis, explainOutcome, reproductionText } from './outcome.ts';
import { suggestionText } from './suggestion.ts';
import { summarizeTimeline } from './timeline-summary.ts';
import type { ReportView } from './view.ts';

/** The lines below the heading of one schedule. */
export function outcomeDetails(result: ScheduleResult, baselineSummary: BaselineSummary, view: ReportView): string[] {
  const reproduction = reproductionText(result.schedule, view);
  return [...(reproduction ? view.prose(reproduction) : []), ...describeOutcome(result, baselineSummary, view)];
}

function describeOutcome(result: ScheduleResult, baselineSummary: BaselineSummary, view: ReportView): string[] {
  const { outcome, schedule } = result;
  const { words, subject } = view;
  if (outcome.kind === 'same') return outcome.bound ? view.prose(boundText(outcome.bound, view)) : [];
  if (isUntested(outcome)) return view.prose(untestedText(outcome, schedule, view));
  const labelWidth = Math.max(words.lessonLabel.length, words.replayLabel.length);
  const commandLine = (label: string, command: string) =>
    `  ${label.padEnd(labelWidth)} ${view.code([command], 0).join('')}`;
  const cause = explain(result, baselineSummary, view.service);
  const suggestion = cause && suggestionText(cause, view);
  const commandLines = cause ? [commandLine(words.lessonLabel, subject.lessonCommand(cause.lesson))] : [];
  if (subject.replay === null)
    commandLines.push(commandLine(words.replayLabel, subject.verifyCommand(subject.invocation, replayId(schedule))));
  if (outcome.kind === 'poison' || outcome.kind === 'policy') {
    const observationLines = [
      ...view.prose([explainOutcome(outcome, schedule, view), backoffText(result, view)].filter(Boolean).join(' ')),
      ...differenceLines(reportedDifferences(result), view),
    ];
    if (outcome.isAccepted) return observationLines;
    const generalAdvice = outcome.kind === 'policy' ? words.policies.fixes[outcome.warning.name] : null;
    const declaration = suggestDeclaration(result, cause);
    return [
      ...observationLines,
      ...factLines(collectEvidence(result, baselineSummary, view), view),
      ...view.prose([suggestion ?? generalAdvice, declaration && words.ifIntended].filter(Boolean).join(' ')),
      ...(declaration ? suggestionLines({ lines: [declaration] }, view) : []),
      ...commandLines,
    ];
  }
  const finding = outcome.kind === 'out-of-time' ? outcome.unconfirmed : outcome.finding;
  if (!finding) return [];
  const { diagnosis } = finding;
  const differences = rankDifferences(result, baselineSummary, view);
  const timelineSummary = summarizeTimeline(result, finding.input, view);
  const explanation = outcome.kind === 'finding' ? explainDiagnosis(finding, view) : words.warnings[outcome.kind];
  const differencesHeading = comparisonHeading(result, finding.input, view);
  const evidence = collectEvidence(result, baselineSummary, view).filter(
    ({ key }) => key !== 'log' || finding.newLogLines.length > 0,
  );
  const isReplay = subject.replay !== null;
  const lines = isReplay ? [] : view.prose(timelineSummary);
  if (explanation !== null) lines.push(...view.prose(explanation));
  if (differences.length > 0) lines.push(...view.prose(differencesHeading), ...differenceLines(differences, view));
  lines.push(...factLines(evidence, view));
  if (diagnosis.name === 'stuck' || (isReplay && finding.log.length > 0)) lines.push(...view.log(finding.log));
  if (suggestion) lines.push(...view.prose(suggestion));
  const ignoreEntries = findIgnoreEntries(result);
  if (ignoreEntries.length > 0)
    lines.push(...view.prose(words.mayIgnore), ...suggestionLines(suggestIgnore(ignoreEntries, view), view));
  return [...lines, ...commandLines];
}

function comparisonHeading(
  { schedule: { workload }, timeline }: ScheduleResult,
  input: number,
  { words }: ReportView,
): string {
  if (workload.way === 'long-backlog') return words.differsFromPaced;
  const hasCopies = workload.way === 'stress' || timeline.some((event) => event.kind === 'input' && event.copy);
  if (hasCopies) return words.stress.differs;
  return isOverlapWorkload(workload) ? words.differsFromOrders : words.differs(input + 1);
}
