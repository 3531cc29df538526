// The schedules of `--quick`, with which a full run also starts.

import { kindDefinitions } from '../kinds/kinds.ts';
import {
  firstFaultPoint,
  isOverlapWorkload,
  laggingTopicOf,
  type Schedule,
  type SideEffect,
} from '../model/schedule.ts';
import { sideEffectKey } from '../model/side-effect.ts';
import { findEssentialErrors } from './essential-errors.ts';
import { findEssentialKills, isKillAt } from './essential-kills.ts';
import type { PlanningContext } from './planning.ts';
import { isLowPriority } from './selection.ts';

/**
 * These kinds run at each distinct side effect of one type. They cover the bugs in test/weekly/corpus/labelled that the
 * other quick schedules miss; docs/development/testing.md has the method.
 */
const coveredEffects: Partial<Record<Schedule['kind'], SideEffect['kind']>> = {
  hold: 'commit',
  outage: 'call',
  'lost-reply': 'call',
};

/** Other schedules with a low priority are left out. */
const quickLowPriorityKinds: readonly Schedule['kind'][] = ['rate-limit', 'refusal'];

function coverageKey(schedule: Schedule): string | null {
  const effect = firstFaultPoint(schedule)?.change;
  return effect && effect.kind === coveredEffects[schedule.kind] ? `${schedule.kind} ${sideEffectKey(effect)}` : null;
}

function racesPairAtCommit(schedule: Schedule): boolean {
  return schedule.workload.way === 'race' && firstFaultPoint(schedule)?.change.kind === 'commit';
}

/**
 * Returns the first schedule of each kind, and what they lack: the essential kills and SQL errors, the covered effects,
 * a hold with later inputs, each lagging partition, and a race of two inputs at a COMMIT. Of the schedules with a low priority, it has a 429 and a
 * permanent error.
 */
export function selectQuickSchedules(schedules: readonly Schedule[], planning: PlanningContext): Schedule[] {
  const prioritized = schedules.filter((schedule) => !isLowPriority(schedule));
  const lowPriority = quickLowPriorityKinds.flatMap(
    (kind) => schedules.find((schedule) => schedule.kind === kind) ?? [],
  );
  const selected = prioritized.filter(
    (schedule) => prioritized.find(({ kind }) => kind === schedule.kind) === schedule,
  );
  const inIdOrder = prioritized.toSorted((one, other) => one.id.localeCompare(other.id, 'en', { numeric: true }));
  for (const kill of findEssentialKills(planning)) {
    const schedule = [...selected, ...inIdOrder].find((candidate) => isKillAt(candidate, kill));
    if (schedule && !selected.includes(schedule)) selected.push(schedule);
  }
  for (const schedule of inIdOrder) {
    const key = coverageKey(schedule);
    if (key !== null && !selected.some((other) => coverageKey(other) === key)) selected.push(schedule);
  }
  const overtakable = inIdOrder.find(
    ({ kind, workload }) => kindDefinitions[kind].needsLaterInput && isOverlapWorkload(workload),
  );
  if (overtakable) selected.push(overtakable);
  // A lost update needs two overlapping transactions. The pair that conflicts most has the lowest id.
  const conflictRace = inIdOrder.find(racesPairAtCommit);
  if (conflictRace) selected.push(conflictRace);
  const laggingPartitions = inIdOrder.filter((schedule) => laggingTopicOf(schedule) !== undefined);
  return [...new Set([...selected, ...laggingPartitions, ...findEssentialErrors(inIdOrder, planning), ...lowPriority])];
}
