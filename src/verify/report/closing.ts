// The end of the report: what was ignored, what was tested, the bugs and the totals.

import type { IgnoredItem } from '../compare/difference.ts';
import type { ScheduleResult } from '../model/result.ts';
import { effectiveSeverity, type FoundBug, groupIntoBugs } from '../verdict/bugs.ts';
import {
  hasFired,
  isUntested,
  type OutcomeName,
  outcomeName,
  type Severity,
  scheduleSeverity,
  severityByOutcome,
} from '../verdict/severity.ts';
import { settingHints } from './bug-entry.ts';
import { bugParagraphs } from './bug-lines.ts';
import { coverageLines, exitLines } from './coverage.ts';
import { limitLines, untestedText } from './evidence.ts';
import { severityStyle } from './outcome.ts';
import { isolationNotes } from './outside-calls.ts';
import { scheduleText } from './phrases.ts';
import { deadLetterNotes } from './unworkable-baseline.ts';
import {
  countGeneralWarnings,
  explainIncompleteRun,
  findOpenWarnings,
  type ReportedVerification,
  testsWarning,
  verificationStatus,
} from './verdict.ts';
import type { ReportView } from './view.ts';
import { formatBaselineWarning, lateWarnings, questionLines, warningLines } from './warnings.ts';

const normalizationReasons: readonly IgnoredItem['why'][] = ['id', 'sequence', 'time'];
const maxListedIds = 24;
const maxDescribedSchedules = 3;

export function closingLines(verification: ReportedVerification, view: ReportView): string[] {
  const { baselineSummary, schedules, results, ignoredItems } = verification;
  const { words, subject, paint } = view;
  const bugs = groupIntoBugs(results, baselineSummary, subject.service);
  const incompleteReason = explainIncompleteRun(verification, view);
  const isReplay = subject.replay !== null;
  const showsTotal = isReplay ? schedules.length > 1 : schedules.length > 0;
  // A pass needs the lists of what was tried and compared. After a failure they would push the bugs off the screen.
  const showsAll = subject.isVerbose || !bugs.some(({ severity }) => severity === 'failed');
  const reportedBugs = isReplay ? bugs.filter(({ known }) => known) : bugs;
  const advice = baselineSummary ? settingHints(reportedBugs, baselineSummary, view) : [];
  if (!showsAll) advice.push(words.bug.verboseHint);

  const footer: string[] = [];
  if (!isReplay && advice.length > 0) footer.push(...view.prose(advice.join(' '), 0).map(paint.quiet));
  const notes = [...(baselineSummary ? deadLetterNotes(baselineSummary, view) : []), ...isolationNotes(view)];
  footer.push(...notes.flatMap((note) => view.item(`${words.note} ${note}`, 0)).map(paint.warning));
  if (incompleteReason !== null) footer.push(...view.prose(incompleteReason, 0).map(paint.warning));
  if (showsTotal && subject.part) footer.push(...view.prose(words.parts[subject.part], 0).map(paint.warning));
  if (showsTotal) footer.push(...totalLines(verification, bugs, view));

  const needsCoverage = showsAll || Boolean(incompleteReason);
  const showsCoverage = needsCoverage && !isReplay && results.some(hasFired);
  const inapplicable = results.filter((result) => scheduleSeverity(result) === 'inapplicable');
  const applicable = results.filter((result) => !inapplicable.includes(result));
  const paragraphs = [
    showsAll || isReplay ? ignoredItemLines(ignoredItems, view).map(paint.quiet) : [],
    showsCoverage ? coverageLines(verification, view, { showsLimits: subject.isVerbose }).map(paint.quiet) : [],
    showsAll ? exitLines(results, view) : [],
    isReplay && showsAll ? limitLines(results, view).map(paint.quiet) : [],
    lateWarnings(verification, view).flatMap((warning) => warningLines(warning, view)),
    showsTotal ? outcomeListLines(applicable, bugs, view) : [],
  ];
  const hasPrintedQuestions = subject.isVerbose || isReplay;
  if (!hasPrintedQuestions) paragraphs.push(...questionLines(results, view));
  if (baselineSummary) paragraphs.push(...bugParagraphs(reportedBugs, baselineSummary, view));
  if (showsTotal && showsAll) paragraphs.push(outcomeListLines(inapplicable, bugs, view));
  paragraphs.push(baselineWarningLines(verification, view), footer);
  return paragraphs.flatMap((lines) => (lines.length > 0 ? ['', ...lines] : []));
}

/** Repeats the heading of each warning that the start of the report explains, and prints the others in full. */
function baselineWarningLines(verification: ReportedVerification, view: ReportView): string[] {
  return findOpenWarnings(verification).flatMap((warning) => {
    const { sentence, details } = formatBaselineWarning(warning, view);
    const isNew = verification.schedules.some((schedule) => testsWarning(schedule, warning));
    return warningLines({ sentence, details: isNew ? details : [] }, view);
  });
}

function totalLines(verification: ReportedVerification, bugs: readonly FoundBug[], view: ReportView): string[] {
  const { severity, text } = overallVerdict(verification, bugs, view);
  const { sign, color } = severityStyle(severity, view);
  return view.item(`${sign} ${text}`, 0).map(color);
}

/** Returns the verdict of the whole run with labeled counts. */
export function overallVerdict(
  verification: ReportedVerification,
  bugs: readonly FoundBug[],
  view: ReportView,
): { severity: Exclude<Severity, 'inapplicable'>; text: string } {
  const { schedules, results } = verification;
  const { words, subject } = view;
  const countWithSeverity = (severity: Severity) =>
    results.filter((result) => effectiveSeverity(bugs, result) === severity).length;
  const failed = countWithSeverity('failed');
  const warned = countWithSeverity('warning');
  const passed = countWithSeverity('passed');
  const known = countWithSeverity('known');
  const generalWarnings = countGeneralWarnings(verification, subject);
  const undecided = results.filter((result) => outcomeName(result) === 'undecided').length;
  const inapplicable = countWithSeverity('inapplicable') - undecided;
  const notTested = schedules.length - failed - warned - passed - known - inapplicable - undecided;
  const status = verificationStatus(verification, subject);
  const hasWarnings = warned + generalWarnings > 0;
  const passSeverity = hasWarnings || known > 0 ? 'warning' : 'passed';
  const failedBugs = bugs.filter(({ severity }) => severity === 'failed').length;
  const knownBugs = bugs.filter(({ severity }) => severity === 'known').length;
  const bugCounts: string[] = [];
  if (failedBugs > 0) bugCounts.push(words.bug.count(failedBugs));
  if (knownBugs > 0) bugCounts.push(words.bug.knownCount(knownBugs));
  const sentences = bugCounts.length > 0 ? [`${bugCounts.join(', ')}.`] : [];
  sentences.push(
    words.total({ all: schedules.length, failed, warned, passed, known, notTested, inapplicable, undecided }),
  );
  if (generalWarnings > 0) sentences.push(words.otherWarnings(generalWarnings));
  if (subject.isStrict && hasWarnings) sentences.push(words.strict);
  let severity: Exclude<Severity, 'inapplicable'> = 'failed';
  if (status === 'inconclusive') severity = status;
  else if (status === 'passed') severity = passSeverity;
  return {
    severity,
    text: sentences.join(' '),
  };
}

/**
 * Lists everything that was ignored or normalized, because any of it could hide a bug. Fields are grouped by table,
 * topic or stub.
 */
export function ignoredItemLines(ignoredItems: readonly IgnoredItem[], view: ReportView): string[] {
  const { words } = view;
  const sectionLines = (heading: string, items: readonly IgnoredItem[]) => {
    const lines = Object.entries(words.ignoreReasons).flatMap(([reason, label]) => {
      const entries = items.filter((item) => item.why === reason);
      const sinks = [...Map.groupBy(entries, ({ sink }) => sink.name)].map(([name, group]) => fieldsText(name, group));
      return sinks.length > 0 ? view.item(`${label}: ${sinks.join(', ')}`) : [];
    });
    return lines.length > 0 ? [...view.prose(heading, 0), ...lines] : [];
  };
  const normalizedItems = ignoredItems.filter(({ why }) => normalizationReasons.includes(why));
  const excludedItems = ignoredItems.filter(({ why }) => !normalizationReasons.includes(why));
  return [
    ...sectionLines(words.normalizedHeading, normalizedItems),
    ...sectionLines(words.notComparedHeading, excludedItems),
  ];
}

/** Formats `table.column` or `table (a, b)`, or only the sink's name if all of it is ignored. */
function fieldsText(sinkName: string, items: readonly IgnoredItem[]): string {
  const fields = [...new Set(items.map(({ field }) => field))];
  if (fields.includes(null)) return sinkName;
  return fields.length === 1 ? `${sinkName}.${fields[0]}` : `${sinkName} (${fields.join(', ')})`;
}

/** Lists the schedules by outcome. Unless the report is verbose, it skips those that a bug or a question below covers. */
function outcomeListLines(results: readonly ScheduleResult[], bugs: readonly FoundBug[], view: ReportView): string[] {
  const { subject } = view;
  const showsAll = subject.isVerbose || subject.replay !== null;
  const isCoveredBelow = (result: ScheduleResult) =>
    outcomeName(result) === 'question' || bugs.some(({ reproductions }) => reproductions.includes(result));
  const resultsByOutcome = Map.groupBy(
    showsAll ? results : results.filter((result) => !isCoveredBelow(result)),
    outcomeName,
  );
  const listedNames = (Object.keys(severityByOutcome) as OutcomeName[]).filter(
    (name) => name !== 'same' && name !== 'kept',
  );
  return listedNames.flatMap((name) => {
    const bySeverity = Map.groupBy(resultsByOutcome.get(name) ?? [], (result) => effectiveSeverity(bugs, result));
    return [...bySeverity].flatMap(([severity, group]) => outcomeGroupLines(name, severity, group, view));
  });
}

/** Lists the ids of schedules with the same outcome and severity, with one entry per reason. */
function outcomeGroupLines(
  name: Exclude<OutcomeName, 'same'>,
  severity: Severity,
  results: readonly ScheduleResult[],
  view: ReportView,
): string[] {
  const { words } = view;
  const { sign, color } = severityStyle(severity, view);
  const generalReason = name === 'out-of-time' ? words.evidence.outOfTime : '';
  const byReason = Map.groupBy(results, ({ outcome, schedule }) =>
    isUntested(outcome) ? untestedText(outcome, schedule, view) : generalReason,
  );
  return [...byReason].flatMap(([reason, group]) => {
    const ids = group.map(({ schedule }) => schedule.id);
    const listedIds = name === 'out-of-time' ? view.truncateList(ids, maxListedIds) : ids;
    const heading = view.item(`${sign} ${words.names[name]}: ${listedIds.join(', ')}`).map(color);
    if (reason !== '') return [...heading, ...view.prose(reason, 4)];
    // A detailed report has already described each of them.
    return view.subject.isVerbose || view.subject.replay !== null
      ? heading
      : [...heading, ...scheduleLines(group, view)];
  });
}

function scheduleLines(results: readonly ScheduleResult[], view: ReportView): string[] {
  const texts = results.map(({ schedule }) => `${schedule.id}: ${scheduleText(schedule, view)}`);
  return view.truncateList(texts, maxDescribedSchedules).flatMap((text) => view.item(text, 4));
}
