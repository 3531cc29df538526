import type { WorldState } from '../../trace/world-state.js';
import type { Formatter } from '../formatter.js';
import { namedTables } from './tables.js';

/** The size of a table or a log, or a committed offset. */
export interface StoreCount {
  readonly store: 'tables' | 'kafka';
  /** Tells the count from the others of a run. */
  readonly key: string;
  readonly text: string;
  /** Null if the group has no offset. */
  readonly value: number | null;
}

export function tableCounts(world: WorldState, { words }: Formatter): StoreCount[] {
  return namedTables(world, null).map(({ name, table: { size } }) => ({
    store: 'tables',
    key: `table ${name}`,
    text: words.size(name, size),
    value: size,
  }));
}

/** Each log that has had a record, followed by the offsets of its groups. */
export function kafkaCounts(world: WorldState, format: Formatter): StoreCount[] {
  const { words } = format;
  const count = (key: string, text: string, value: number | null): StoreCount => ({ store: 'kafka', key, text, value });
  return [...world.partitions].flatMap(([topic, logs]) => {
    const used = logs.filter(({ end }) => end > 0);
    if (used.length === 0) return [count(`topic ${topic}`, words.logSize(topic, 0), 0)];
    const groups = [...world.groups.values()].filter((group) => group.topic === topic);
    return used.flatMap((log) => {
      const key = `${topic} ${log.partition}`;
      const name = used.length > 1 ? `${format.partition(log, 'alone')}:` : topic;
      return [
        count(`log ${key}`, words.logSize(name, log.records.length), log.records.length),
        ...groups.map(({ name: group }) => {
          const offset = world.committed(group, topic, log.partition);
          return count(`group ${group} ${key}`, words.groupAt(group, offset), offset);
        }),
      ];
    });
  });
}

/** Adds the earlier value to each count that has changed. A log that `before` lacks was empty. */
export function withChanges(
  now: readonly StoreCount[],
  before: readonly StoreCount[],
  { words }: Formatter,
): StoreCount[] {
  const earlier = new Map(before.map(({ key, value }) => [key, value]));
  return now.map((count) => {
    const was = earlier.get(count.key) ?? (count.key.startsWith('group ') ? null : 0);
    return before.length === 0 || was === count.value ? count : { ...count, text: `${count.text} (${words.was(was)})` };
  });
}
