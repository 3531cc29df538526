// Orders schedules so that their waits overlap.

import type { Baseline } from '../baseline/baseline.ts';
import { kindDefinitions } from '../kinds/kinds.ts';
import type { Schedule } from '../model/schedule.ts';

/** At or below this concurrency, long schedules would delay the first finding if they started early. */
const lowConcurrencyLimit = 4;
/** How many of the most promising schedules start before the long ones. */
const leadingSchedules = 4;

function estimateWait(schedule: Schedule, baseline: Baseline): number {
  return kindDefinitions[schedule.kind].estimateWait?.(schedule, baseline) ?? 0;
}

/**
 * Orders the schedules of consecutive stages, and moves the long ones forward if others can run meanwhile. A poison record
 * may block the service for the whole recovery timeout, so those schedules then wait together from the start. Otherwise
 * they are the last of their stage.
 */
export function orderByWait(
  stages: readonly (readonly Schedule[])[],
  baseline: Baseline,
  concurrency: number,
): Schedule[] {
  const mayBlock = ({ kind }: Schedule) => kindDefinitions[kind].mayBlock === true;
  const withoutBlocking = (stage: readonly Schedule[]) => stage.filter((schedule) => !mayBlock(schedule));
  if (concurrency <= lowConcurrencyLimit)
    return stages.flatMap((stage) => [...withoutBlocking(stage), ...stage.filter(mayBlock)]);
  const byWait = (one: Schedule, other: Schedule) => estimateWait(other, baseline) - estimateWait(one, baseline);
  const [first = [], ...later] = stages
    .filter((stage) => stage.length > 0)
    .map(withoutBlocking)
    .map((stage) => [...stage.slice(0, leadingSchedules), ...stage.slice(leadingSchedules).sort(byWait)]);
  const blocking = stages.flat().filter(mayBlock);
  // A waiting schedule keeps its place among the live ones, so the blocked ones must leave room for the rest.
  const earlyCount = Math.floor(concurrency / 2);
  return [
    ...first.slice(0, leadingSchedules),
    ...blocking.slice(0, earlyCount),
    ...first.slice(leadingSchedules),
    ...blocking.slice(earlyCount),
    ...later.flat(),
  ];
}
