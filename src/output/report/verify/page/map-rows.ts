// Assigns each schedule to one row of the fault map.

import { groupBy } from '../../../../verify/judge/groups.js';
import type { CleanRun } from '../../../../verify/result.js';
import { inputOf, type Schedule, type Site, siteOf } from '../../../../verify/schedule.js';
import { isSameChange } from '../phrases.js';

export interface MapRow {
  /** The faulted input, or null for schedules without faults. */
  readonly input: number | null;
  /** Null if the fault does not target a side effect. */
  readonly site: Site | null;
  /** The fault point's number, or null if it has none. */
  readonly number: number | null;
  readonly schedules: Schedule[];
}

/** Returns the map rows grouped by input. A backlog or race may target an unnumbered fault point, which adds a row. */
export function mapRowsOf({ numbered }: CleanRun, schedules: readonly Schedule[]): Map<number | null, MapRow[]> {
  const rows = numbered.map((site, at): MapRow => ({ input: site.input, site, number: at + 1, schedules: [] }));
  for (const schedule of schedules) {
    const [fault] = schedule.faults;
    const [input, site] = [fault ? inputOf(fault) : null, siteOf(schedule)];
    const row = rows.find((each) => each.input === input && isSameSite(each.site, site));
    if (row) row.schedules.push(schedule);
    else rows.push({ input, site, number: null, schedules: [schedule] });
  }
  const placeOf = ({ input }: MapRow) => input ?? Number.MAX_SAFE_INTEGER;
  rows.sort((one, other) => placeOf(one) - placeOf(other) || Number(!one.site) - Number(!other.site));
  return groupBy(rows, ({ input }) => input);
}

function isSameSite(one: Site | null, other: Site | null): boolean {
  return one && other ? one.occurrence === other.occurrence && isSameChange(one.change, other.change) : one === other;
}
