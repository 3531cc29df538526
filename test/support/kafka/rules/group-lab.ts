import type { ResetPolicy } from '../../../../src/common/model/names.ts';
import type { BrokerOverrides } from '../../../../src/servers/kafka/config/broker-config.ts';
import type { ConsumerOverrides } from '../../../../src/servers/kafka/config/client-config.ts';
import { Consumer } from '../../../../src/servers/kafka/consumer/consumer.ts';
import { decodeAssignment } from '../../../../src/servers/kafka/protocol/consumer-protocol.ts';
import { append, Lab, topic } from './lab.ts';

/** One topic with `records` in each partition. Groups start without the initial delay. */
export function groupLab(partitions: number, records = 0, config: BrokerOverrides = {}): Lab {
  const lab = new Lab({ 'group.initial.rebalance.delay.ms': 0, ...config }, 0);
  lab.createTopic(topic, partitions);
  for (let partition = 0; partition < partitions; partition++) append(lab, partition, records);
  return lab;
}

/** A consumer that subscribes to the topic as a member of `history`, without auto-commit. It has not polled yet. */
export function member(
  lab: Lab,
  clientId: string,
  config: ConsumerOverrides = {},
  reset: ResetPolicy = 'earliest',
): Consumer {
  const consumer = new Consumer(lab, {
    group: 'history',
    topics: [topic],
    partitions: null,
    reset,
    config: { 'client.id': clientId, 'enable.auto.commit': false, ...config },
  });
  consumer.start(0);
  return consumer;
}

/** Makes the member rejoin now, without waiting for a heartbeat. */
export function rejoin(consumer: Consumer, now: number): void {
  consumer.changeMetadata();
  consumer.poll(now);
}

/** Two members that share the topic in generation 2. The second joined after the first received its assignment. */
export function pair(lab: Lab, config: ConsumerOverrides = {}): [Consumer, Consumer] {
  const one = member(lab, 'one', config);
  const two = member(lab, 'two', config);
  one.poll(0);
  two.poll(0);
  rejoin(one, 0);
  lab.broker.takeEvents();
  for (const consumer of [one, two]) consumer.takeEvents();
  return [one, two];
}

/** The group in short: state, generation, and each member with its partitions. */
export function groupSummary(lab: Lab, group = 'history'): string {
  const view = lab.broker.groups().find((candidate) => candidate.group === group);
  if (!view) return 'unknown';
  const members = view.members.map(({ memberId, assignment }) => {
    const partitions = view.state === 'Stable' ? [...decodeAssignment(assignment).values()].flat() : [];
    return `${memberId}[${partitions.join(',')}]`;
  });
  return [view.state, view.generation, ...members].join(' ');
}

/** The group's state changes, joins and removals since the last call, each with its time. */
export function history(lab: Lab): string[] {
  return lab.broker.takeEvents().flatMap((event) => {
    switch (event.kind) {
      case 'group-changed':
        return [`${event.at} ${event.state} ${event.generation}`];
      case 'member-joined':
        return [`${event.at} ${event.memberId} joined`];
      case 'member-removed':
        return [`${event.at} ${event.memberId} ${event.cause}`];
      default:
        return [];
    }
  });
}

/** The consumer's events since the last call, without position changes. */
export function eventsOf(consumer: Consumer): string[] {
  return consumer.takeEvents().flatMap((event) => {
    switch (event.kind) {
      case 'partitions-assigned':
        return [`assigned ${event.partitions.join(',')} in ${event.generation}`];
      case 'partitions-revoked':
        return [`${event.lost ? 'lost' : 'revoked'} ${event.partitions.join(',')}`];
      case 'membership-lost':
        return [`${event.memberId} out: ${event.cause}`];
      case 'commit-failed':
        return [`commit failed: ${event.code} ${event.exception}`];
      default:
        return [];
    }
  });
}
