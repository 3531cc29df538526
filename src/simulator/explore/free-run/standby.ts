// In a free run, every instance of a consumer reads all its partitions, so one instance could always repeat the work that
// another has lost. The move `stand-by` keeps an instance down until the drain, where it starts at the committed offset.

import { topicsOf } from '../../trace/world-event.js';
import type { WorldState } from '../../trace/world-state.js';

export interface StandbyState {
  readonly group: string;
  /** Whether it has fetched nothing since its start. */
  readonly isUnused: boolean;
}

/** Maps each of these processes that shares a partition with another one to its consumer group. */
export function findSharingReaders(state: WorldState, names: readonly string[]): Map<string, string> {
  const readers = names.flatMap((name) => {
    const group = state.groupOf(name);
    if (!group) return [];
    const partitions = topicsOf(group).flatMap((topic) =>
      state.partitionsOf(name, topic).map((partition) => `${group.name} ${topic} ${partition}`),
    );
    return { name, group: group.name, partitions };
  });
  const sharing = readers.filter((reader) =>
    readers.some((other) => other !== reader && other.partitions.some((key) => reader.partitions.includes(key))),
  );
  return new Map(sharing.map(({ name, group }) => [name, group]));
}
