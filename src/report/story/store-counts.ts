import type { WorldState } from '../../trace/world-state.js';

/** The row count of each table, and `committed offset/high watermark` for each partition of each group. */
export type StoreCounts = ReadonlyMap<string, string>;

export function storeCountsOf(world: WorldState): StoreCounts {
  const counts = new Map<string, string>();
  for (const [database, tables] of world.databases) {
    for (const [name, { size }] of tables) counts.set(`${database}.${name}`, String(size));
  }
  for (const { name, topic } of world.groups.values()) {
    for (const { partition, highWatermark: end } of world.partitions.get(topic) ?? []) {
      const committed = world.committed(name, topic, partition);
      if (end > 0 || committed !== null) counts.set(`${name} ${topic}-${partition}`, `${committed ?? '-'}/${end}`);
    }
  }
  return counts;
}

/** Lists the counts, and marks with `~` those that differ from `before`. */
export function storeCountsText(now: StoreCounts, before: StoreCounts): string {
  return [...now]
    .map(([name, count]) => `${before.size > 0 && before.get(name) !== count ? '~' : ''}${name} ${count}`)
    .join(' · ');
}
