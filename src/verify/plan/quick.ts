// The schedules of `--quick`, with which a full run also starts.

import type { Schedule } from '../model/schedule.js';
import { findEssentialErrors } from './essential-errors.js';
import { findEssentialKills, isKillAt } from './essential-kills.js';
import type { PlanningContext } from './planning.js';

/** Returns the first schedule of each kind, and the essential kills and SQL errors that they lack. */
export function selectQuickSchedules(prioritized: readonly Schedule[], planning: PlanningContext): Schedule[] {
  const selected = prioritized.filter(
    (schedule) => prioritized.find(({ kind }) => kind === schedule.kind) === schedule,
  );
  const inIdOrder = prioritized.toSorted((one, other) => one.id.localeCompare(other.id, 'en', { numeric: true }));
  for (const kill of findEssentialKills(planning)) {
    const schedule = [...selected, ...inIdOrder].find((candidate) => isKillAt(candidate, kill));
    if (schedule && !selected.includes(schedule)) selected.push(schedule);
  }
  return [...new Set([...selected, ...findEssentialErrors(inIdOrder, planning)])];
}
