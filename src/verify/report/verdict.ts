import { durationText } from '../../common/text/duration.ts';
import type { BaselineSummary, BaselineWarning, ComparisonSummary, ScheduleResult } from '../model/result.ts';
import { laggingTopicOf, type Schedule } from '../model/schedule.ts';
import type { CannotVerify } from '../model/setup-error.ts';
import type { KnownBug } from '../service-file/service.ts';
import { findUnusedItems, groupIntoBugs } from '../verdict/bugs.ts';
import { hasFired, scheduleSeverity } from '../verdict/severity.ts';
import { decideVerdict, type Verdict } from '../verdict/verdict.ts';
import type { ReportSubject, ReportView } from './view.ts';

/** The result of a verification, whether it completed or was stopped. */
export interface ReportedVerification extends ComparisonSummary {
  /** Null if the baseline did not finish. */
  readonly baselineSummary: BaselineSummary | null;
  readonly schedules: readonly Schedule[];
  /** The results, in the order of `schedules`. */
  readonly results: readonly ScheduleResult[];
  readonly stoppedBy: CannotVerify | 'interrupt' | null;
}

/** Whether the schedule tests what the warning only suspects. */
export const testsWarning = (schedule: Schedule, warning: BaselineWarning): boolean =>
  warning.kind === 'partition-key' && laggingTopicOf(schedule) === warning.topic;

/** Returns the baseline's warnings, except those that a schedule has confirmed or refuted. */
export function findOpenWarnings({ baselineSummary, results }: ReportedVerification): BaselineWarning[] {
  const isDecided = (warning: BaselineWarning) =>
    results.some((result) => testsWarning(result.schedule, warning) && hasFired(result));
  return baselineSummary?.warnings.filter((warning) => !isDecided(warning)) ?? [];
}

/** Counts the warnings that are not tied to a schedule. */
export function countGeneralWarnings(verification: ReportedVerification, subject: ReportSubject): number {
  const { refused, unusedEntries, outsideCalls } = verification;
  return (
    findOpenWarnings(verification).length +
    refused.length +
    (outsideCalls ? 1 : 0) +
    unusedEntries.length +
    findStaleKnownBugs(verification, subject).length
  );
}

/** Returns the `known` entries that match no bug. Empty unless all schedules ran. */
export function findStaleKnownBugs(
  { baselineSummary, results, stoppedBy }: ReportedVerification,
  subject: ReportSubject,
): KnownBug[] {
  const isPartialRun = subject.replay !== null || subject.part !== null || (subject.shard?.count ?? 1) > 1;
  if (isPartialRun || !baselineSummary || stoppedBy !== null) return [];
  if (results.some((result) => scheduleSeverity(result) === 'inconclusive')) return [];
  // A stress schedule does not show its bug in every run.
  return findUnusedItems(results, baselineSummary, subject.service).filter(({ after }) =>
    after.some((trigger) => trigger !== 'stress'),
  );
}

export function verificationStatus(verification: ReportedVerification, subject: ReportSubject): Verdict {
  const { baselineSummary, results, stoppedBy } = verification;
  return decideVerdict({
    results,
    accepted: groupIntoBugs(results, baselineSummary, subject.service).flatMap(({ known, reproductions }) =>
      known ? reproductions : [],
    ),
    hasBaseline: baselineSummary !== null,
    hasUndecoded: verification.undecoded !== undefined,
    stoppedBy,
    generalWarnings: countGeneralWarnings(verification, subject),
    isStrict: subject.isStrict,
  });
}

/** Explains why a run is incomplete. Returns null if it is complete. */
export function explainIncompleteRun(verification: ReportedVerification, view: ReportView): string | null {
  const undecoded = (verification.undecoded ?? []).map(({ topic, part, why }) =>
    view.words.undecoded(topic, part, why[view.lang]),
  );
  return [explainUntestedSchedules(verification, view) ?? [], undecoded].flat().join(' ') || null;
}

function explainUntestedSchedules(
  { baselineSummary, schedules, results, stoppedBy }: ReportedVerification,
  { words, subject, lang }: ReportView,
): string | null {
  const budget = durationText(subject.budget, lang);
  const unfinishedCount = schedules.length - results.length;
  if (stoppedBy === 'interrupt') return words.interrupted(unfinishedCount);
  if (stoppedBy !== null) return words.stoppedByError(unfinishedCount);
  if (baselineSummary === null) return words.outOfTimeEarly(budget);
  if (results.some(({ outcome }) => outcome.kind === 'out-of-time')) return words.outOfTime(budget);
  if (schedules.length === 0) return words.emptyShard;
  const explainsWhyUntested = ({ outcome }: ScheduleResult) =>
    outcome.kind === 'not-tested' || outcome.kind === 'no-occasion';
  return results.some(hasFired) || results.some(explainsWhyUntested) ? null : words.noFaultFired;
}
