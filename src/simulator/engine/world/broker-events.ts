import type { Broker } from '../../../servers/kafka/broker/broker.ts';
import type { BrokerEvent, GroupView } from '../../../servers/kafka/broker/broker-event.ts';
import { consumerProtocolType, decodeAssignment } from '../../../servers/kafka/protocol/consumer-protocol.ts';
import { lastOffsetOf } from '../../../servers/kafka/protocol/record-batch.ts';
import { toLogRecord } from '../../../servers/kafka/protocol/record-text.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { GroupMember } from '../../trace/group-event.ts';
import { type GroupChanged, isRebalancing } from '../../trace/group-event.ts';
import type { OffsetCommitted } from '../../trace/store-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { ReplicaEvents } from './replica-events.ts';
import { transactionChangedEvent, transactionOutcomes } from './transaction-events.ts';

/** The consumer group protocol reports each step of a rebalance. The trace needs only its start, and changes of members. */
function withoutRepeats(events: readonly TraceEvent[], { memberships }: WorldState): TraceEvent[] {
  const latest = new Map<string, GroupChanged>();
  const listIds = ({ members }: GroupChanged) => String(members.map(({ memberId }) => memberId));
  return events.filter((event) => {
    if (event.kind !== 'group-changed' || !event.protocol) return true;
    const previous = latest.get(event.group) ?? memberships.get(event.group);
    latest.set(event.group, event);
    return !(previous && isRebalancing(previous) && isRebalancing(event) && listIds(previous) === listIds(event));
  });
}

/** Takes the broker's new events and converts them to trace events. A client id is a participant's name. */
export function takeBrokerEvents(broker: Broker, world: WorldState): TraceEvent[] {
  const events = broker.takeEvents();
  if (events.length === 0) return [];
  // A join or leave during a rebalance does not change the group's state, so the broker emits no `group-changed`.
  const outdatedGroups = new Set<string>();
  for (const event of events) {
    if (event.kind === 'member-joined' || event.kind === 'member-removed') outdatedGroups.add(event.group);
    if (event.kind === 'group-changed') outdatedGroups.delete(event.group);
  }
  const views = outdatedGroups.size === 0 ? [] : broker.groups().filter(({ group }) => outdatedGroups.has(group));
  const replicas = new ReplicaEvents(broker, world);
  return [
    ...withoutRepeats(
      events.flatMap((event) => [toTraceEvents(event, world), replicas.track(event)].flat()),
      world,
    ),
    ...replicas.remainingChanges(),
    ...views.map((view) => groupChangedEvent(view, world)),
  ];
}

export function offsetCommittedEvent(
  { group, topic, partition, previous, offset, transactionalId }: Omit<OffsetCommitted, 'process'>,
  process: string | null,
): OffsetCommitted {
  return {
    kind: 'offset-committed',
    group,
    topic,
    partition,
    previous,
    offset,
    process,
    ...(transactionalId !== undefined && { transactionalId }),
  };
}

function toTraceEvents(event: BrokerEvent, world: WorldState): TraceEvent | TraceEvent[] {
  switch (event.kind) {
    case 'batch-appended': {
      const { topic, partition, batch, transactionalId } = event;
      const transaction = transactionalId !== undefined && { transactionalId };
      return batch.records.map((stored) => {
        const record = toLogRecord(topic, partition, batch, stored);
        const endsWithGap = stored === batch.records.at(-1) && stored.offsetDelta < batch.lastOffsetDelta;
        const logEnd = endsWithGap && { logEnd: lastOffsetOf(batch) + 1 };
        return { kind: 'record-appended', record, event: world.eventIdOf(record), ...logEnd, ...transaction };
      });
    }
    case 'log-start-moved': {
      const { topic, partition, from, to, cause } = event;
      return { kind: 'log-start-moved', topic, partition, from, offset: to, cause };
    }
    case 'log-truncated': {
      const { topic, partition, from, to } = event;
      return { kind: 'log-truncated', topic, partition, from, offset: to };
    }
    case 'partitions-added':
      return { kind: 'partitions-added', topic: event.topic, partitions: event.to };
    case 'group-changed':
      return groupChangedEvent(event, world);
    case 'producer-initialized':
    case 'transaction-began':
    case 'transaction-ended':
      return transactionChangedEvent(event, processOf(event.clientId, world));
    case 'marker-appended': {
      const { topic, partition, offset, transactionalId, outcome } = event;
      return {
        kind: 'marker-appended',
        topic,
        partition,
        offset,
        transactionalId,
        outcome: transactionOutcomes[outcome],
      };
    }
    case 'offset-sent': {
      const { group, topic, partition, offset, transactionalId, clientId } = event;
      return {
        kind: 'offset-pending',
        group,
        topic,
        partition,
        offset,
        transactionalId,
        process: processOf(clientId, world),
      };
    }
    case 'log-compacted': {
      const { topic, partition, removed } = event;
      const offsets = removed.map(({ offset }) => offset);
      const causes = removed.map(({ cause }) => cause);
      return removed.length === 0 ? [] : { kind: 'log-compacted', topic, partition, offsets, causes };
    }
    case 'transactional-id-expired':
    case 'node-changed':
    case 'replicas-changed':
    case 'batch-repeated':
    case 'member-joined':
    case 'topic-created':
    case 'topic-altered':
    case 'topic-deleted':
      return [];
    case 'member-removed': {
      const { group, memberId, clientId, cause, groupType } = event;
      const protocol = groupType && { protocol: groupType };
      return { kind: 'member-removed', group, memberId, process: processOf(clientId, world), why: cause, ...protocol };
    }
    case 'offset-committed':
      return offsetCommittedEvent(event, processOf(event.clientId, world));
    case 'offset-expired': {
      const { group, topic, partition, offset } = event;
      return { kind: 'offset-expired', group, topic, partition, offset };
    }
  }
}

/** Decodes the assignments as Kafka's tools do. For an undeclared group, the trace tracks only the first topic. */
function groupChangedEvent(view: GroupView, world: WorldState): TraceEvent {
  const { group, state, generation, protocolType, protocolName, groupType } = view;
  const isConsumerGroup = protocolType === consumerProtocolType;
  const assignments = view.members.map(({ assignment }) =>
    isConsumerGroup ? decodeAssignment(assignment) : undefined,
  );
  const info = world.groups.get(group);
  const [firstAssignedTopic = ''] = assignments.flatMap((assignment) => (assignment ? [...assignment.keys()] : []));
  const topic = info?.topic ?? firstAssignedTopic;
  const members = view.members.map(({ memberId, clientId, instanceId }, index): GroupMember => {
    const partitionsOf = (name: string) => assignments[index]?.get(name) ?? [];
    const partitions = partitionsOf(topic);
    const byTopic = info?.topics && Object.fromEntries(info.topics.map((name) => [name, partitionsOf(name)]));
    const member = { memberId, process: processOf(clientId, world), instanceId, partitions };
    if (state === 'Stable') return { ...member, ...(byTopic && { byTopic }) };
    // During a rebalance the trace shows what a member had before. Only its client knows what it still reads.
    const formerAssignment = {
      ...(partitions.length > 0 && { formerPartitions: partitions }),
      ...(byTopic && { byTopic: {}, formerByTopic: byTopic }),
    };
    return { ...member, partitions: [], ...formerAssignment };
  });
  const hasNonDefaultAssignor = isConsumerGroup && protocolName !== null && protocolName !== 'range';
  const assignor = hasNonDefaultAssignor ? { assignor: protocolName } : {};
  return {
    kind: 'group-changed',
    group,
    ...(groupType && { protocol: groupType }),
    state,
    generation,
    ...assignor,
    members,
  };
}

function processOf(clientId: string, { processes }: WorldState): string | null {
  return processes.has(clientId) ? clientId : null;
}
