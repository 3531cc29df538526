// Assigns each schedule to one row of the fault map.

import type { BaselineSummary } from '../../model/result.ts';
import { type FaultPoint, faultedInput, firstFaultPoint, type Schedule } from '../../model/schedule.ts';
import { isSameSideEffect } from '../../model/side-effect.ts';
import { byBaselineOrder } from '../fault-point-order.ts';

export interface MapRow {
  /** The faulted input, or null for schedules with no faults or random ones. */
  readonly input: number | null;
  /** Null if the fault does not target a side effect. */
  readonly faultPoint: FaultPoint | null;
  /** The fault point's number, or null if it has none. */
  readonly number: number | null;
  readonly schedules: Schedule[];
}

/** Returns the map rows grouped by input. A backlog or race may target an unnumbered fault point, which adds a row. */
export function buildMapRows(
  baselineSummary: BaselineSummary,
  schedules: readonly Schedule[],
): Map<number | null, MapRow[]> {
  const rows = baselineSummary.numbered.map(
    (faultPoint, index): MapRow => ({ input: faultPoint.input, faultPoint, number: index + 1, schedules: [] }),
  );
  for (const schedule of schedules) {
    const { input, faultPoint } = findRowKey(schedule);
    const row = rows.find(
      (candidate) => candidate.input === input && isSameFaultPoint(candidate.faultPoint, faultPoint),
    );
    if (row) row.schedules.push(schedule);
    else rows.push({ input, faultPoint, number: null, schedules: [schedule] });
  }
  const sortKey = ({ input }: MapRow) => input ?? Number.MAX_SAFE_INTEGER;
  const compare = byBaselineOrder(baselineSummary);
  rows.sort((one, other) => sortKey(one) - sortKey(other) || compare(one.faultPoint, other.faultPoint));
  return Map.groupBy(rows, ({ input }) => input);
}

/** A schedule belongs to its first fault, unless its faults are random. */
function findRowKey(schedule: Schedule): Pick<MapRow, 'input' | 'faultPoint'> {
  const [fault] = schedule.faults;
  if (!fault || schedule.workload.way === 'stress') return { input: null, faultPoint: null };
  return { input: faultedInput(fault), faultPoint: firstFaultPoint(schedule) };
}

function isSameFaultPoint(one: FaultPoint | null, other: FaultPoint | null): boolean {
  if (!one || !other) return one === other;
  return one.occurrence === other.occurrence && isSameSideEffect(one.change, other.change);
}
