import type { Broker } from '../../kafka/broker/broker.js';
import type { BrokerEvent, GroupView } from '../../kafka/broker/broker-event.js';
import { consumerProtocolType, decodeAssignment } from '../../kafka/protocol/consumer-protocol.js';
import { lastOffsetOf } from '../../kafka/protocol/record-batch.js';
import { logRecordOf } from '../../kafka/protocol/record-text.js';
import type { TraceEvent } from '../../trace/event.js';
import type { OffsetCommitted } from '../../trace/store-event.js';
import type { WorldState } from '../../trace/world-state.js';

/** Takes the broker's new facts and converts them to trace events. A client id is a participant's name. */
export function takeBrokerEvents(broker: Broker, world: WorldState): TraceEvent[] {
  const events = broker.takeEvents();
  // A join or leave during a rebalance does not change the group's state, so the broker emits no `group-changed`.
  const outdated = new Set<string>();
  for (const event of events) {
    if (event.kind === 'member-joined' || event.kind === 'member-removed') outdated.add(event.group);
    if (event.kind === 'group-changed') outdated.delete(event.group);
  }
  const views = outdated.size === 0 ? [] : broker.groups().filter(({ group }) => outdated.has(group));
  return [
    ...events.flatMap((event) => toTraceEvents(event, world)),
    ...views.map((view) => groupChangedEvent(view, world)),
  ];
}

export function offsetCommittedEvent(
  { group, topic, partition, previous, offset }: Omit<OffsetCommitted, 'process'>,
  process: string | null,
): OffsetCommitted {
  return { kind: 'offset-committed', group, topic, partition, previous, offset, process };
}

function toTraceEvents(event: BrokerEvent, world: WorldState): TraceEvent | TraceEvent[] {
  switch (event.kind) {
    case 'batch-appended': {
      const { topic, partition, batch } = event;
      return batch.records.map((stored) => {
        const record = logRecordOf(topic, partition, batch, stored);
        const endsWithGap = stored === batch.records.at(-1) && stored.offsetDelta < batch.lastOffsetDelta;
        const logEnd = endsWithGap && { logEnd: lastOffsetOf(batch) + 1 };
        return { kind: 'record-appended', record, event: world.eventIdOf(record), ...logEnd };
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
    case 'marker-appended':
    case 'stable-offset-moved':
    case 'offset-sent':
    case 'transactional-id-expired':
    case 'log-compacted':
    case 'node-changed':
    case 'replicas-changed':
    case 'batch-repeated':
    case 'member-joined':
    case 'topic-created':
    case 'topic-deleted':
      return [];
    case 'member-removed': {
      const { group, memberId, clientId, cause } = event;
      return { kind: 'member-removed', group, memberId, process: processOf(clientId, world), why: cause };
    }
    case 'offset-committed':
      return offsetCommittedEvent(event, processOf(event.clientId, world));
    case 'offset-expired': {
      const { group, topic, partition, offset } = event;
      return { kind: 'offset-expired', group, topic, partition, offset };
    }
  }
}

/** Reads the assignments as Kafka's tools do. The trace follows one topic of a group: the declared one, or the first. */
function groupChangedEvent(view: GroupView, world: WorldState): TraceEvent {
  const { group, state, generation, protocolType } = view;
  const assignments = view.members.map(({ assignment }) =>
    protocolType === consumerProtocolType ? decodeAssignment(assignment) : undefined,
  );
  const topic = world.groups.get(group)?.topic ?? assignments.flatMap((each) => [...(each?.keys() ?? [])])[0] ?? '';
  const members = view.members.map(({ memberId, clientId, instanceId }, index) => {
    const partitions = assignments[index]?.get(topic) ?? [];
    const member = { memberId, process: processOf(clientId, world), instanceId, partitions };
    if (state === 'Stable' || partitions.length === 0) return member;
    return { ...member, partitions: [], formerPartitions: partitions };
  });
  return { kind: 'group-changed', group, state, generation, members };
}

function processOf(clientId: string, { processes }: WorldState): string | null {
  return processes.has(clientId) ? clientId : null;
}
