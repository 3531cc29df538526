import { rerunMayHelp } from '../model/evidence.ts';
import { firstFaultPoint, type Schedule } from '../model/schedule.ts';
import type { ScheduleRun } from './run-schedule.ts';

/** How a rerun differs from the first run. */
export interface RunConditions {
  readonly waitsBeforeRestart?: true;
  readonly isExtended?: true;
  /** The rerun changes nothing, and only gives the race a second chance. */
  readonly repeatsRace?: true;
}

/** Returns the conditions for another run, or null if this run is conclusive or no rerun can add anything. */
export function planRerun(
  schedule: Schedule,
  { end, evidence, fixedByRestart }: ScheduleRun,
  conditions: RunConditions,
): RunConditions | null {
  if (end !== 'same') return null;
  // The service recovered after our restart, but it may have been about to recover, or to lose the work, by itself.
  if (fixedByRestart) return conditions.waitsBeforeRestart ? null : { ...conditions, waitsBeforeRestart: true };
  const isSerialized = evidence.kind === 'no-occasion' && evidence.reason === 'serialized';
  if (isSerialized && mayBlockHeartbeat(schedule))
    return conditions.repeatsRace ? null : { ...conditions, repeatsRace: true };
  const needsMoreTime = evidence.kind === 'not-tested' && rerunMayHelp[evidence.reason.name];
  return needsMoreTime && !conditions.isExtended ? { ...conditions, isExtended: true } : null;
}

/**
 * A heartbeat uses the connection of the offset commit, so it waits behind a held one. kafkajs reads no record until it
 * has the answer. So a consumer that does overlap its work seems not to, if a heartbeat is due just before the next input.
 */
function mayBlockHeartbeat(schedule: Schedule): boolean {
  return firstFaultPoint(schedule)?.change.kind === 'offset-commit';
}
