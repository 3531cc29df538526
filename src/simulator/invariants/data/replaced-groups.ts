import { topicsOf } from '../../trace/world-event.js';
import type { WorldState } from '../../trace/world-state.js';
import type { WriteTarget } from '../../trace/write-targets.js';

/**
 * Whether all of the group's consumers are stopped, and another group now reads `topic` into `target`, as after a deploy
 * that changes the group id. A stopped group without a successor may only be paused.
 */
export function isReplacedGroup(world: WorldState, group: string, topic: string, target: WriteTarget): boolean {
  const { writeTargets } = world;
  const consumers = world.consumersOf(group);
  if (!consumers.every(({ name }) => world.isStopped(name))) return false;
  return [...world.groups.values()]
    .filter((other) => topicsOf(other).includes(topic))
    .flatMap((other) => world.consumersOf(other.name))
    .filter(({ name }) => !world.isStopped(name))
    .some(({ name, database }) => {
      if (writeTargets.hasWritten(name)) return writeTargets.hasWritten(name, target);
      // A successor that starts at the end of the topic may have had nothing to write.
      return consumers.some((consumer) => consumer.database === database);
    });
}
