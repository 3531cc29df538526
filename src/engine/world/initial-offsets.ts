import type { GroupSpec } from '../../scenario/setup.js';
import type { KafkaWorld } from './kafka-world.js';

export function commitInitialOffsets(world: KafkaWorld, groups: readonly GroupSpec[]): void {
  for (const { name, topic, committed } of groups) {
    for (const { partition, offset } of committed) {
      world.cluster.commitOffset(name, topic, partition, offset, { now: world.now() });
      world.recorder.emit({
        kind: 'offset-committed',
        group: name,
        topic,
        partition,
        previous: null,
        offset,
        process: null,
      });
    }
  }
}
