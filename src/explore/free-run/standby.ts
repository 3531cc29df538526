// In a free run, every instance of a consumer reads all its partitions, so one instance could always repeat the work that
// another has lost. The move `stand-by` keeps an instance down until the drain, where it starts at the committed offset.
// The second instance of a module poller would likewise do the work of one whose loop has died. Those instances are not
// restarted, so a schedule may begin by taking the last ones out for good.

import { isModulePoller } from '../../common/model/program-module.ts';
import { groupInstances } from '../../simulator/scenario/generate/instances.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { topicsOf } from '../../simulator/trace/world-event.ts';
import type { WorldState } from '../../simulator/trace/world-state.ts';
import { clockName, type Move } from './move.ts';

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

/** One first move for each smaller number of instances of the module pollers. */
export function listScaleDowns({ processes }: Scenario): Move[] {
  const programs = groupInstances(processes.filter(isModulePoller));
  const maxInstances = Math.max(1, ...programs.map(({ length }) => length));
  return Array.from({ length: maxInstances - 1 }, (_, index) => ({
    actor: clockName,
    action: 'stand-by',
    fault: null,
    absent: programs.flatMap((instances) => instances.slice(index + 1).map(({ name }) => name)),
  }));
}
