import { policyLine } from '../../../verify/model/policy.js';
import type { BaselineSummary, ScheduleResult } from '../../../verify/model/result.js';
import { type Feed, isOverlapFeed, replayId } from '../../../verify/model/schedule.js';
import { isUntested } from '../../../verify/verdict/severity.js';
import { collectEvidence } from './bug-entry.js';
import { factLines } from './bug-lines.js';
import { suggestIgnore, suggestionLines } from './config-suggestion.js';
import { differenceLines } from './differences.js';
import { boundText, untestedText } from './evidence.js';
import { lessonByFix, type SuggestedFix } from './fix-lessons.js';
import { explainDiagnosis, poisonHandlingText, reproductionText } from './outcome.js';
import { suggestFix, suggestPoisonFix } from './suggested-fix.js';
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
  const command = (label: string, text: string) =>
    `  ${label.padEnd(Math.max(words.lesson.length, words.again.length))} ${view.code([text], 0).join('')}`;
  const commandsFor = (fix: SuggestedFix | null) => [
    ...(fix ? [command(words.lesson, subject.lessonCommand(lessonByFix[fix]))] : []),
    ...(subject.replay === null
      ? [command(words.again, subject.verifyCommand(subject.invocation, replayId(schedule)))]
      : []),
  ];
  if (outcome.kind === 'poison') {
    const fix = suggestPoisonFix(result);
    const poisonHandling = view.prose(poisonHandlingText(outcome.poisonHandling, view));
    if (!fix) return poisonHandling;
    const line = suggestionLines({ lines: [`on-poison: ${outcome.poisonHandling.name}`] }, view);
    return [...poisonHandling, ...view.prose(`${words.fixes[fix]} ${words.ifMeant}`), ...line, ...commandsFor(fix)];
  }
  if (outcome.kind === 'policy') {
    const { warning, isAccepted } = outcome;
    const observed = view.prose(words.policies.observed(warning));
    if (isAccepted) return observed;
    const advice = view.prose(`${words.policies.fixes[warning.name]} ${words.ifMeant}`);
    return [...observed, ...advice, ...suggestionLines({ lines: [policyLine(warning)] }, view), ...commandsFor(null)];
  }
  const finding = outcome.kind === 'out-of-time' ? outcome.unconfirmed : outcome.finding;
  if (!finding) return [];
  const { diagnosis, differences } = finding;
  const fix = suggestFix(result, finding, baselineSummary, subject);
  const timelineSummary = summarizeTimeline(result, finding.input, view);
  const explanation = outcome.kind === 'finding' ? explainDiagnosis(finding, view) : words.warnings[outcome.kind];
  const compared = comparisonHeading(schedule.feed, finding.input, view);
  const evidence = collectEvidence(result, baselineSummary, view).filter(
    ({ key }) => key !== 'log' || finding.newLogLines.length > 0,
  );
  return [
    ...(subject.replay === null ? view.prose(timelineSummary) : []),
    ...(explanation === null ? [] : view.prose(explanation)),
    ...(differences.length > 0 ? [...view.prose(compared), ...differenceLines(differences, view)] : []),
    ...factLines(evidence, view),
    ...(diagnosis.name === 'stuck' || (subject.replay !== null && finding.log.length > 0) ? view.log(finding.log) : []),
    ...(fix ? view.prose(words.fixes[fix]) : []),
    ...(finding.mayIgnore.length > 0
      ? [...view.prose(words.mayIgnore), ...suggestionLines(suggestIgnore(finding.mayIgnore, view), view)]
      : []),
    ...commandsFor(fix),
  ];
}

function comparisonHeading(feed: Feed, input: number, { words }: ReportView): string {
  if (feed.way === 'long-backlog') return words.differsFromPaced;
  if (feed.way === 'stress') return words.stress.differs;
  return isOverlapFeed(feed) ? words.differsFromOrders : words.differs(input + 1);
}
