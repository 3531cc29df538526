// Selects which of the planned schedules to run, and in what order.

import { kindDefinitions } from '../kinds/kinds.ts';
import { mayRecover, parentScheduleId } from '../kinds/recovery/plan.ts';
import { isRequest } from '../model/inputs.ts';
import { type BaselineSummary, type PipelineOptions, UnknownSchedule } from '../model/result.ts';
import { firstFaultPoint, type Schedule } from '../model/schedule.ts';
import { sideEffectKey } from '../model/side-effect.ts';
import type { Service } from '../service-file/service.ts';
import { createStressSchedule } from '../stress/selection.ts';
import { isBusinessEffect } from './fault-points.ts';

export type ScheduleSelection = Pick<PipelineOptions, 'replay' | 'shard' | 'isQuick' | 'scheduleFilter'>;

export const isLowPriority = (schedule: Schedule): boolean =>
  kindDefinitions[schedule.kind].isLowPriority?.(schedule) ?? false;

export function prioritizeSchedules(
  schedules: readonly Schedule[],
  summary: BaselineSummary,
  service: Service,
): Schedule[] {
  const mainSchedules = schedules.filter((schedule) => !isLowPriority(schedule));
  return [...orderByCost(mainSchedules, summary, service), ...schedules.filter(isLowPriority)];
}

/**
 * Orders the schedules round-robin by kind. Within a kind, the side effect with the fewest faults so far goes first.
 */
function orderByCost(schedules: readonly Schedule[], { faultPoints }: BaselineSummary, { input }: Service): Schedule[] {
  const remainingSchedules = new Set(schedules);
  const ordered: Schedule[] = [];
  const useCounts = new Map<string, number>();
  const keysOf = (schedule: Schedule) => {
    const faultPoint = firstFaultPoint(schedule);
    return [schedule.kind, faultPoint ? sideEffectKey(faultPoint.change) : schedule.id] as const;
  };
  const computeCosts = (schedule: Schedule) => {
    const faultPoint = firstFaultPoint(schedule);
    const [kind, target] = keysOf(schedule);
    const isPreferred =
      faultPoint && kindDefinitions[kind].isLikelyToExposeBug(faultPoint, isRequest(input[faultPoint.input]), schedule);
    const kindCount = useCounts.get(kind) ?? 0;
    const isPreferredFirst = kindCount === 0 && isPreferred;
    const preferenceCost = isPreferredFirst ? 0 : 1;
    const targetCount = isPreferredFirst ? 0 : (useCounts.get(target) ?? 0);
    const acknowledgmentCost = faultPoint !== null && !isBusinessEffect(faultPoint.change) ? 1 : 0;
    const baselinePosition = faultPoint ? faultPoints.indexOf(faultPoint) : 0;
    // The lowest costs win, and an earlier cost takes precedence over the later ones.
    return [kindCount, preferenceCost, targetCount, acknowledgmentCost, baselinePosition];
  };
  while (remainingSchedules.size > 0) {
    const costs = [...remainingSchedules].map((schedule) => ({ schedule, costs: computeCosts(schedule) }));
    const { schedule } = costs.reduce((best, candidate) => {
      const decidingIndex = candidate.costs.findIndex((cost, index) => cost !== best.costs[index]);
      return (candidate.costs[decidingIndex] ?? 0) < (best.costs[decidingIndex] ?? 0) ? candidate : best;
    });
    remainingSchedules.delete(schedule);
    ordered.push(schedule);
    for (const key of keysOf(schedule)) useCounts.set(key, (useCounts.get(key) ?? 0) + 1);
  }
  return ordered;
}

/**
 * Whether the user requested the schedule. Replaying a recovery schedule also runs its parent, which was not requested.
 */
export function isRequested({ id, kind }: Schedule, { replay }: ScheduleSelection): boolean {
  return replay === null || replay.includes(id) || replay.includes(kind);
}

/**
 * Returns the schedules to run, in plan order.
 * @throws UnknownSchedule
 */
export function selectSchedules(
  plan: readonly Schedule[],
  quickSchedules: readonly Schedule[],
  selection: ScheduleSelection,
): Schedule[] {
  const { replay, shard, isQuick, scheduleFilter } = selection;
  if (replay === null) {
    const selected = plan.filter(
      (schedule) => (!isQuick || quickSchedules.includes(schedule)) && (scheduleFilter?.(schedule) ?? true),
    );
    const isInShard = (position: number) => !shard || position % shard.count === shard.index - 1;
    return selected.filter((_, position) => isInShard(position));
  }
  const replayNames = (schedule: Schedule) => [
    schedule.id,
    schedule.kind,
    ...(mayRecover(schedule) ? ['recovery'] : []),
  ];
  const unknownName = replay.find(
    (name) => !plan.some((schedule) => replayNames(schedule).includes(parentScheduleId(name))),
  );
  if (unknownName !== undefined) throw new UnknownSchedule(unknownName, [...plan, createStressSchedule(1)]);
  return plan.filter((schedule) => replay.some((name) => replayNames(schedule).includes(parentScheduleId(name))));
}

/**
 * Selects which of the discovered recovery schedules to run.
 * @throws UnknownSchedule
 */
export function selectRecoveries(
  recoveries: readonly Schedule[],
  plan: readonly Schedule[],
  selection: ScheduleSelection,
): Schedule[] {
  const { replay, isQuick, scheduleFilter } = selection;
  const unknownName = replay?.find(
    (name) => parentScheduleId(name) !== name && !recoveries.some(({ id }) => id === name),
  );
  if (unknownName !== undefined) throw new UnknownSchedule(unknownName, [...plan, ...recoveries]);
  return recoveries.filter((schedule, position) => {
    if (!isRequested(schedule, selection) || (isQuick && position > 0)) return false;
    return scheduleFilter?.(schedule) ?? true;
  });
}
