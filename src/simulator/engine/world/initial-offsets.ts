import { Admin } from '../../../servers/kafka/client/admin.ts';
import type { GroupSpec } from '../../scenario/setup.ts';
import type { KafkaWorld } from './kafka-world.ts';

export function commitInitialOffsets(world: KafkaWorld, groups: readonly GroupSpec[]): void {
  const admin = new Admin(world.network);
  for (const { name, topic: groupTopic, committed } of groups) {
    for (const { topic = groupTopic, partition, offset } of committed)
      admin.commitOffset(name, topic, partition, offset, world.now());
  }
  world.recordKafkaEvents();
}
