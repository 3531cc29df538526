import type { WorldState } from '../../trace/world-state.js';

/** The row count of each table, and `committed offset/high watermark` for each partition of each group. */
export type Holdings = ReadonlyMap<string, string>;

export function holdingsOf(world: WorldState): Holdings {
  const holdings = new Map<string, string>();
  for (const [database, tables] of world.databases) {
    for (const [name, { size }] of tables) holdings.set(`${database}.${name}`, String(size));
  }
  for (const { name, topic } of world.groups.values()) {
    for (const { partition, highWatermark: end } of world.partitions.get(topic) ?? []) {
      const committed = world.committed(name, topic, partition);
      if (end > 0 || committed !== null) holdings.set(`${name} ${topic}-${partition}`, `${committed ?? '-'}/${end}`);
    }
  }
  return holdings;
}

/** Lists the counts, and marks with `~` those that differ from `before`. */
export function summaryText(now: Holdings, before: Holdings): string {
  return [...now]
    .map(([name, held]) => `${before.size > 0 && before.get(name) !== held ? '~' : ''}${name} ${held}`)
    .join(' · ');
}
