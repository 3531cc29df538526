import { groupBy } from '../compare/groups.js';
import type { ScheduleResult } from '../model/result.js';
import { sideEffectKey, toCommitEffect } from '../model/side-effect.js';
import type { TimelineEvent } from '../model/timeline.js';

/**
 * Collapses the commits that write only `tables`, such as a library's heartbeats, into the first one of each
 * kind.
 */
export function collapseBackgroundCommits(result: ScheduleResult, tables: readonly string[]): ScheduleResult {
  const { timeline } = result;
  if (tables.length === 0) return result;
  const backgroundKey = (event: TimelineEvent) =>
    event.kind === 'commit' && event.rows.length > 0 && event.rows.every(({ table }) => tables.includes(table))
      ? sideEffectKey(toCommitEffect(event.rows))
      : null;
  const groups = groupBy(timeline, backgroundKey);
  groups.delete(null);
  const collapsed = timeline.flatMap((event) => {
    const group = groups.get(backgroundKey(event));
    if (!group) return event;
    return group[0] === event ? { ...event, backgroundCount: group.length } : [];
  });
  return { ...result, timeline: collapsed };
}
