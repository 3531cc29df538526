import { topicsOf } from '../../trace/world-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { WriteTarget } from '../../trace/write-targets.ts';

/**
 * Returns the groups that now read `topic` into `target` while all of this group's consumers are stopped, as after a
 * deploy that changes the group id. A stopped group without a successor may only be paused.
 */
export function listSuccessors(world: WorldState, group: string, topic: string, target: WriteTarget): string[] {
  const { writeTargets } = world;
  const consumers = world.consumersOf(group);
  if (!consumers.every(({ name }) => world.isStopped(name))) return [];
  const hasSuccessor = (other: string) =>
    world
      .consumersOf(other)
      .filter(({ name }) => !world.isStopped(name))
      .some(({ name, database }) => {
        if (writeTargets.hasWritten(name)) return writeTargets.hasWritten(name, target);
        // A successor that starts at the end of the topic may have had nothing to write.
        return consumers.some((consumer) => consumer.database === database);
      });
  return [...world.groups.values()]
    .filter((other) => topicsOf(other).includes(topic) && hasSuccessor(other.name))
    .map(({ name }) => name);
}
