// Two timestamps match if they are equal, either in absolute terms or relative to their own runs. So "now + 2 hours"
// matches "now + 2 hours" in a later run, but not "now + 4 hours".

import { addTo } from '../../common/base/groups.ts';
import type { Period } from '../model/state.ts';
import type { ValuePart } from './facts.ts';

/** The value parts of a field, or of a single word in that field, from one state. */
export interface TimedParts {
  readonly field: string;
  readonly parts: readonly ValuePart[];
  readonly period: Period;
}

/** A timestamp. Its distance from the unknown moment of the run when it was written is between `min` and `max`. */
interface RelativeTime {
  readonly part: ValuePart;
  readonly instant: number;
  readonly min: number;
  readonly max: number;
}

/** A service may round a time, and a server's clock may differ a little from ours. */
const TOLERANCE_MS = 1500;
/** A day, an hour and a minute. */
const ROUNDING_UNITS_MS = [86_400_000, 3_600_000, 60_000];

function toRelativeTime(part: ValuePart, instant: number, { from, to }: Period): RelativeTime {
  // A round time may be the start of the minute, hour or day in which the run began.
  const unit = ROUNDING_UNITS_MS.find((unit) => instant % unit === 0);
  const earliest = unit === undefined ? from - TOLERANCE_MS : from - (from % unit);
  const latest = unit === undefined ? to + TOLERANCE_MS : to;
  return { part, instant, min: instant - latest, max: instant - earliest };
}

/** Returns a function that labels time parts, so that matching times in a field get the same `shape`. */
export function matchTimes(timedParts: Iterable<TimedParts>): (part: ValuePart) => ValuePart {
  const byField = new Map<string, RelativeTime[]>();
  for (const { field, parts, period } of timedParts)
    for (const part of parts)
      if (part.instant !== undefined) addTo(byField, field, toRelativeTime(part, part.instant, period));
  const labels = new Map([...byField.values()].flatMap(labelMatchingTimes));
  return (part) => (labels.has(part) ? { ...part, shape: `${part.shape} ${labels.get(part)}` } : part);
}

function labelMatchingTimes(distances: RelativeTime[]): [ValuePart, number][] {
  /**
   * Union-find parents. Each group of overlapping distances points to an earlier group with an equal time, or to
   * itself.
   */
  const parents: number[] = [];
  const findRoot = (group: number): number => {
    let root = group;
    while ((parents[root] ?? root) !== root) root = parents[root] ?? root;
    return root;
  };
  const groupByInstant = new Map<number, number>();
  let groupMax = Number.NEGATIVE_INFINITY;
  const groups = distances
    .sort((one, other) => one.min - other.min)
    .map(({ part, instant, min, max }) => {
      if (min > groupMax) parents.push(parents.length);
      groupMax = Math.max(groupMax, max);
      const group = parents.length - 1;
      const roots = [findRoot(group), findRoot(groupByInstant.get(instant) ?? group)];
      parents[Math.max(...roots)] = Math.min(...roots);
      groupByInstant.set(instant, group);
      return [part, group] as const;
    });
  return groups.map(([part, group]) => [part, findRoot(group)]);
}
