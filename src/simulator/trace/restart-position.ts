import { parseIsoDuration } from '../../common/base/time.ts';
import type { GroupInfo } from './event.ts';
import type { WorldState } from './world-state.ts';

/** The first offset that `group` would read after a restart; null if it needs a reset and the policy is `none`. */
export function restartPosition(
  world: WorldState,
  group: GroupInfo,
  partition: number,
  topic = group.topic,
): number | null {
  const log = world.partition(topic, partition);
  const committed = world.committed(group.name, topic, partition);
  if (committed !== null && committed >= log.start && committed <= log.end) return committed;
  if (group.reset === 'none') return null;
  if (group.reset === 'earliest') return log.start;
  if (group.reset === 'latest')
    return world.consumersOf(group.name).some(({ readsCommitted }) => readsCommitted)
      ? log.lastStableOffset
      : log.highWatermark;
  // Assumes a restart right now. A later restart may start at a later offset.
  const duration = parseIsoDuration(group.reset.slice('by_duration:'.length)) ?? 0;
  const earliestTimestamp = world.clock - duration;
  return log.records.find(({ record }) => record.timestamp >= earliestTimestamp)?.record.offset ?? log.end;
}
