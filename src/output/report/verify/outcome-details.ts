import type { Difference } from '../../../verify/compare/difference.js';
import { policyLine } from '../../../verify/model/policy.js';
import type { BaselineSummary, ScheduleResult } from '../../../verify/model/result.js';
import { type Feed, isOverlapFeed, replayId } from '../../../verify/model/schedule.js';
import { isUntested } from '../../../verify/verdict/severity.js';
import { collectEvidence, findIgnoreEntries } from './bug-entry.js';
import { factLines } from './bug-lines.js';
import { findCause } from './cause.js';
import { suggestIgnore, suggestionLines } from './config-suggestion.js';
import { differenceLines } from './differences.js';
import { boundText, untestedText } from './evidence.js';
import { lessonByFix, type SuggestedFix } from './fix-lessons.js';
import { fixText } from './fix-text.js';
import { explainDiagnosis, poisonHandlingText, reproductionText } from './outcome.js';
import { suggestPoisonFix } from './suggested-fix.js';
import { summarizeTimeline } from './timeline-summary.js';
import type { ReportView } from './view.js';

/** The lines below the heading of one schedule. */
export function outcomeDetails(result: ScheduleResult, baselineSummary: BaselineSummary, view: ReportView): string[] {
  const reproduction = reproductionText(result.schedule, view);
  return [...(reproduction ? view.prose(reproduction) : []), ...describeOutcome(result, baselineSummary, view)];
}

function describeOutcome(result: ScheduleResult, baselineSummary: BaselineSummary, view: ReportView): string[] {
  const { outcome, schedule } = result;
  const { words, subject } = view;
  if (outcome.kind === 'same') return outcome.bound ? view.prose(boundText(outcome.bound, view)) : [];
  if (isUntested(outcome)) return view.prose(untestedText(outcome, view));
  const labelWidth = Math.max(words.lessonLabel.length, words.replayLabel.length);
  const commandLine = (label: string, command: string) =>
    `  ${label.padEnd(labelWidth)} ${view.code([command], 0).join('')}`;
  const commandsFor = (fix: SuggestedFix | null) => {
    const commandLines = fix ? [commandLine(words.lessonLabel, subject.lessonCommand(lessonByFix[fix]))] : [];
    if (subject.replay === null)
      commandLines.push(commandLine(words.replayLabel, subject.verifyCommand(subject.invocation, replayId(schedule))));
    return commandLines;
  };
  if (outcome.kind === 'poison') {
    const fix = suggestPoisonFix(result);
    const poisonHandling = view.prose(poisonHandlingText(outcome.poisonHandling, view));
    if (!fix) return poisonHandling;
    const line = suggestionLines({ lines: [`on-poison: ${outcome.poisonHandling.name}`] }, view);
    const advice = view.prose(`${fixText(fix, result, baselineSummary, view)} ${words.ifIntended}`);
    return [...poisonHandling, ...advice, ...line, ...commandsFor(fix)];
  }
  if (outcome.kind === 'policy') {
    const { warning, isAccepted } = outcome;
    const observationLines = view.prose(words.policies.observed(warning));
    if (isAccepted) return observationLines;
    const advice = view.prose(`${words.policies.fixes[warning.name]} ${words.ifIntended}`);
    return [
      ...observationLines,
      ...factLines(collectEvidence(result, baselineSummary, view), view),
      ...advice,
      ...suggestionLines({ lines: [policyLine(warning)] }, view),
      ...commandsFor(null),
    ];
  }
  const finding = outcome.kind === 'out-of-time' ? outcome.unconfirmed : outcome.finding;
  if (!finding) return [];
  const { diagnosis } = finding;
  const rank = ({ place }: Difference) => Number(baselineSummary.bookkeeping?.includes(place.name) ?? false);
  const differences = finding.differences.toSorted((one, other) => rank(one) - rank(other));
  const fix = findCause(result, baselineSummary, subject);
  const timelineSummary = summarizeTimeline(result, finding.input, view);
  const explanation = outcome.kind === 'finding' ? explainDiagnosis(finding, view) : words.warnings[outcome.kind];
  const differencesHeading = comparisonHeading(schedule.feed, finding.input, view);
  const evidence = collectEvidence(result, baselineSummary, view).filter(
    ({ key }) => key !== 'log' || finding.newLogLines.length > 0,
  );
  const isReplay = subject.replay !== null;
  const lines = isReplay ? [] : view.prose(timelineSummary);
  if (explanation !== null) lines.push(...view.prose(explanation));
  if (differences.length > 0) lines.push(...view.prose(differencesHeading), ...differenceLines(differences, view));
  lines.push(...factLines(evidence, view));
  if (diagnosis.name === 'stuck' || (isReplay && finding.log.length > 0)) lines.push(...view.log(finding.log));
  if (fix) lines.push(...view.prose(fixText(fix, result, baselineSummary, view)));
  const ignoreEntries = findIgnoreEntries(result);
  if (ignoreEntries.length > 0)
    lines.push(...view.prose(words.mayIgnore), ...suggestionLines(suggestIgnore(ignoreEntries, view), view));
  return [...lines, ...commandsFor(fix)];
}

function comparisonHeading(feed: Feed, input: number, { words }: ReportView): string {
  if (feed.way === 'long-backlog') return words.differsFromPaced;
  if (feed.way === 'stress') return words.stress.differs;
  return isOverlapFeed(feed) ? words.differsFromOrders : words.differs(input + 1);
}
