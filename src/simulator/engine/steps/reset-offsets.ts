import { Admin } from '../../../servers/kafka/client/admin.ts';
import type { Step } from '../../scenario/scenario.ts';
import { topicsOf } from '../../trace/world-event.ts';
import { offsetCommittedEvent } from '../world/broker-events.ts';
import type { World } from '../world/world.ts';
import { describeMember } from './activity.ts';
import { skipStep } from './skip-step.ts';

/** Like `kafka-consumer-groups --reset-offsets --all-topics`, which moves an offset outside the log to its nearest end. */
export function resetOffsets({ group, to, expect }: Step & { action: 'reset-offsets' }, world: World): void {
  const { broker, recorder, options } = world;
  const members = recorder.monitor.world.memberships.get(group)?.members ?? [];
  if (members.length > 0) {
    const details = { members: members.map((member) => describeMember(member, world)) };
    const names = new Set(details.members.map(({ name }) => name));
    skipStep(recorder, {
      why: 'has-members',
      subject: [...names].join(', '),
      details,
      ...(expect && { isExpected: true }),
    });
    return;
  }
  const admin = new Admin(world.network);
  const namedOffsets: Readonly<Record<string, number>> = { earliest: 0, latest: Number.POSITIVE_INFINITY };
  const wanted = namedOffsets[to] ?? Number(to);
  for (const topic of options.branch.groups.filter(({ name }) => name === group).flatMap(topicsOf)) {
    for (const { partition, start, highWatermark } of broker.partitions(topic)) {
      admin.commitOffset(group, topic, partition, Math.min(Math.max(wanted, start), highWatermark), world.now());
      recorder.emit({ ...offsetCommittedEvent(broker.takeLastCommit(), null), isReset: true });
    }
  }
  world.recordKafkaEvents();
}
