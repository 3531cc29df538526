// Predicts how long schedules take, and orders them so that their waits overlap.

import type { Baseline } from '../baseline/baseline.js';
import { kindDefinitions } from '../kinds/kinds.js';
import type { Schedule } from '../model/schedule.js';
import { timing, watchTimes } from '../model/timing.js';

/** At or below this concurrency, long schedules would delay the first finding if they started early. */
const lowConcurrencyLimit = 4;
/** How many of the most promising schedules start before the long ones. */
const leadingSchedules = 4;

function estimateWait(schedule: Schedule, baseline: Baseline): number {
  return kindDefinitions[schedule.kind].estimateWait?.(schedule, baseline) ?? 0;
}

/** Estimates one run that passes, in milliseconds. */
export function estimateDuration(schedule: Schedule, baseline: Baseline): number {
  const { runs, quietTime, resources } = baseline;
  const { checkpoints, startMilliseconds } = runs[0];
  const workTime = checkpoints.slice(1).reduce((sum, { milliseconds }) => sum + milliseconds, 0);
  const watchTime = quietTime + Math.max(quietTime, watchTimes(resources.service).schedule);
  return startMilliseconds + workTime + estimateWait(schedule, baseline) + watchTime;
}

/**
 * Moves the long schedules forward if others can run meanwhile. A poison record may block the service for the whole
 * recovery timeout, so otherwise those schedules run last.
 */
export function orderByWait(schedules: readonly Schedule[], baseline: Baseline, concurrency: number): Schedule[] {
  const mayBlock = ({ kind }: Schedule) => kindDefinitions[kind].mayBlock === true;
  if (concurrency <= lowConcurrencyLimit)
    return [...schedules.filter((schedule) => !mayBlock(schedule)), ...schedules.filter(mayBlock)];
  const longestWait = (schedule: Schedule) =>
    mayBlock(schedule)
      ? Math.max(timing.hold, baseline.resources.service.recoveryTimeout)
      : estimateWait(schedule, baseline);
  const laterSchedules = schedules.slice(leadingSchedules).sort((one, other) => longestWait(other) - longestWait(one));
  return [...schedules.slice(0, leadingSchedules), ...laterSchedules];
}
