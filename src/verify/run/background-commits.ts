import type { ScheduleResult } from '../model/result.ts';
import { sideEffectKey, toCommitEffect } from '../model/side-effect.ts';
import type { TimelineEvent } from '../model/timeline.ts';
import { type Background, isBackground } from '../plan/fault-points.ts';

/**
 * Collapses the background commits, such as a library's heartbeats, into the first one of each kind.
 */
export function collapseBackgroundCommits(result: ScheduleResult, background: Background): ScheduleResult {
  const { timeline } = result;
  if (background.idleWrites.length === 0) return result;
  const backgroundKey = (event: TimelineEvent) =>
    event.kind === 'commit' && event.rows.length > 0 && isBackground(toCommitEffect(event.rows), background)
      ? sideEffectKey(toCommitEffect(event.rows))
      : null;
  const groups = Map.groupBy(timeline, backgroundKey);
  groups.delete(null);
  const collapsed = timeline.flatMap((event) => {
    const group = groups.get(backgroundKey(event));
    if (!group) return event;
    return group[0] === event ? { ...event, backgroundCount: group.length } : [];
  });
  return { ...result, timeline: collapsed };
}
