import { durationText } from '../../../common/text/duration.js';
import type { CaseStatus } from '../../../simulator/suite/case-status.js';
import type { BaselineSummary, CannotVerify, ComparisonSummary, ScheduleResult } from '../../../verify/model/result.js';
import type { Schedule } from '../../../verify/model/schedule.js';
import type { KnownBug } from '../../../verify/service-file/service.js';
import { hasFired } from '../../../verify/verdict/severity.js';
import { effectiveSeverity, groupIntoBugs } from './bugs.js';
import { isFinding } from './setup-error.js';
import type { ReportSubject, ReportView } from './view.js';

/** The result of a verification, whether it completed or was stopped. */
export interface VerificationResult extends ComparisonSummary {
  /** Null if the baseline did not finish. */
  readonly baselineSummary: BaselineSummary | null;
  readonly schedules: readonly Schedule[];
  /** The results, in the order of `schedules`. */
  readonly results: readonly ScheduleResult[];
  readonly stoppedBy: CannotVerify | 'interrupt' | null;
}

/** Counts the warnings that are not tied to a schedule. */
export function countGeneralWarnings(verification: VerificationResult, subject: ReportSubject): number {
  const { baselineSummary, refused, unusedEntries } = verification;
  return (
    (baselineSummary?.warnings.length ?? 0) +
    refused.length +
    unusedEntries.length +
    findStaleKnownBugs(verification, subject).length
  );
}

/** Returns the `known` entries that match no bug. Empty unless all schedules ran. */
export function findStaleKnownBugs(
  { baselineSummary, results, stoppedBy }: VerificationResult,
  subject: ReportSubject,
): KnownBug[] {
  const isPart = subject.replay !== null || subject.part !== null || (subject.shard?.count ?? 1) > 1;
  if (isPart || !baselineSummary || stoppedBy !== null || results.some(({ outcome }) => outcome.kind === 'out-of-time'))
    return [];
  const bugs = groupIntoBugs(results, baselineSummary, subject);
  return subject.service.known.filter((line) => !bugs.some(({ known }) => known === line));
}

/**
 * Returns the overall status. A finding fails the run even if the time budget ran out. A run in which no fault was
 * injected does not pass.
 */
export function verificationStatus(verification: VerificationResult, subject: ReportSubject): CaseStatus {
  const { baselineSummary, results, stoppedBy } = verification;
  if (stoppedBy !== null && stoppedBy !== 'interrupt') return isFinding(stoppedBy.setupError) ? 'failed' : 'invalid';
  const bugs = groupIntoBugs(results, baselineSummary, subject);
  const found = results.map((each) => effectiveSeverity(bugs, each));
  if (found.includes('failed')) return 'failed';
  if (subject.isStrict && (found.includes('warning') || countGeneralWarnings(verification, subject) > 0))
    return 'failed';
  if (baselineSummary === null || stoppedBy !== null || found.includes('inconclusive')) return 'inconclusive';
  return results.some(hasFired) ? 'passed' : 'invalid';
}

/** Explains why a run without a setup error is incomplete. Returns null if it is complete. */
export function explainIncompleteRun(
  { baselineSummary, schedules, results, stoppedBy }: VerificationResult,
  { words, subject, lang }: ReportView,
): string | null {
  const budget = durationText(subject.budget, lang);
  if (stoppedBy !== null) return words.interrupted(schedules.length - results.length);
  if (baselineSummary === null) return words.outOfTimeEarly(budget);
  if (results.some(({ outcome }) => outcome.kind === 'out-of-time')) return words.outOfTime(budget);
  if (schedules.length === 0) return words.emptyShard;
  return results.some(hasFired) ? null : words.noFaultFired;
}
