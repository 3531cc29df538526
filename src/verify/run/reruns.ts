import { rerunMayHelp } from '../model/evidence.js';
import type { ScheduleRun } from './run-schedule.js';

/** The ways in which a rerun gives the service more time than the first run. */
export interface RunConditions {
  readonly waitsBeforeRestart?: true;
  readonly isExtended?: true;
}

/** Returns the conditions for another run, or null if this run is conclusive or no rerun can add anything. */
export function planRerun(
  { end, evidence, fixedByRestart }: ScheduleRun,
  conditions: RunConditions,
): RunConditions | null {
  if (end !== 'same') return null;
  // The service recovered after our restart, but it may have been about to recover, or to lose the work, by itself.
  if (fixedByRestart) return conditions.waitsBeforeRestart ? null : { ...conditions, waitsBeforeRestart: true };
  const needsMoreTime = evidence.kind === 'not-tested' && rerunMayHelp[evidence.reason.name];
  return needsMoreTime && !conditions.isExtended ? { ...conditions, isExtended: true } : null;
}
