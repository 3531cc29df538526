import { kindDefinitions } from '../kinds/kinds.ts';
import { rerunMayHelp } from '../model/evidence.ts';
import type { Schedule } from '../model/schedule.ts';
import type { ScheduleRun } from './run-schedule.ts';

/** How a rerun differs from the first run. */
export interface RunConditions {
  readonly waitsBeforeRestart?: true;
  readonly isExtended?: true;
  /** How many earlier runs could not apply the fault. */
  readonly failedAttempts?: number;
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
  if (evidence.kind === 'no-occasion') {
    const failedAttempts = (conditions.failedAttempts ?? 0) + 1;
    const maxAttempts = kindDefinitions[schedule.kind].countAttempts?.(schedule, evidence.reason) ?? 1;
    return failedAttempts < maxAttempts ? { ...conditions, failedAttempts } : null;
  }
  const needsMoreTime = evidence.kind === 'not-tested' && rerunMayHelp[evidence.reason.name];
  return needsMoreTime && !conditions.isExtended ? { ...conditions, isExtended: true } : null;
}
