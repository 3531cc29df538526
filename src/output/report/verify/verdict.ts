import { durationText } from '../../../common/text/duration.js';
import type { CaseStatus } from '../../../simulator/suite/case-status.js';
import type { CannotVerify, CleanRun, Compared, Played } from '../../../verify/result.js';
import type { Schedule } from '../../../verify/schedule.js';
import type { KnownBug } from '../../../verify/service-file/service.js';
import { bugsOf, weightAmong } from './bugs.js';
import { isFinding } from './obstacle.js';
import type { Subject, View } from './view.js';

/** The result of a verification, whether it completed or was stopped. */
export interface Ending extends Compared {
  /** Null if the baseline did not finish. */
  readonly clean: CleanRun | null;
  readonly schedules: readonly Schedule[];
  /** The results, in the order of `schedules`. */
  readonly played: readonly Played[];
  readonly stoppedBy: CannotVerify | 'interrupt' | null;
}

export function hasFired({ outcome }: Played): boolean {
  return outcome.kind === 'same' || outcome.kind === 'poison' || 'finding' in outcome;
}

/** Counts the warnings that are not tied to a schedule. */
export function otherWarningsOf(ending: Ending, subject: Subject): number {
  const { clean, refused, unusedEntries } = ending;
  return (clean?.warnings.length ?? 0) + refused.length + unusedEntries.length + staleLinesOf(ending, subject).length;
}

/** Returns the `known` entries that match no bug. Empty unless all schedules ran. */
export function staleLinesOf({ clean, played, stoppedBy }: Ending, subject: Subject): KnownBug[] {
  const isPart = subject.replay !== null || subject.part !== null || (subject.shard?.count ?? 1) > 1;
  if (isPart || !clean || stoppedBy !== null || played.some(({ outcome }) => outcome.kind === 'out-of-time')) return [];
  const bugs = bugsOf(played, clean, subject);
  return subject.service.known.filter((line) => !bugs.some(({ known }) => known === line));
}

/** A finding fails the run even if the time budget ran out. A run in which no fault fired does not pass. */
export function statusOf(ending: Ending, subject: Subject): CaseStatus {
  const { clean, played, stoppedBy } = ending;
  if (stoppedBy !== null && stoppedBy !== 'interrupt') return isFinding(stoppedBy.obstacle) ? 'failed' : 'invalid';
  const bugs = bugsOf(played, clean, subject);
  const found = played.map((each) => weightAmong(bugs, each));
  if (found.includes('failed')) return 'failed';
  if (subject.isStrict && (found.includes('warning') || otherWarningsOf(ending, subject) > 0)) return 'failed';
  if (clean === null || stoppedBy !== null || found.includes('inconclusive')) return 'inconclusive';
  return played.some(hasFired) ? 'passed' : 'invalid';
}

/** Explains why a run without a setup error is incomplete. Returns null if it is complete. */
export function shortfallOf(
  { clean, schedules, played, stoppedBy }: Ending,
  { words, subject, lang }: View,
): string | null {
  const budget = durationText(subject.budget, lang);
  if (stoppedBy !== null) return words.interrupted(schedules.length - played.length);
  if (clean === null) return words.outOfTimeEarly(budget);
  if (played.some(({ outcome }) => outcome.kind === 'out-of-time')) return words.outOfTime(budget);
  if (schedules.length === 0) return words.emptyShard;
  return played.some(hasFired) ? null : words.noFaultFired;
}
