import type { Cluster } from '../../kafka/broker/cluster.js';
import type { ClusterEvent, GroupView } from '../../kafka/broker/cluster-event.js';
import type { TraceEvent } from '../../trace/event.js';

/** Takes the cluster's new events and converts them to trace events. A client id is a participant's name. */
export function* takeClusterEvents(
  cluster: Cluster,
  isParticipant: (client: string) => boolean,
): Generator<TraceEvent> {
  // A join or leave during a rebalance does not change the group's state, so the cluster emits no `group-changed`.
  const outdated = new Set<string>();
  for (const event of cluster.takeEvents()) {
    if (event.kind === 'member-joined' || event.kind === 'member-removed') outdated.add(event.group);
    if (event.kind === 'group-changed') outdated.delete(event.group);
    const traceEvent = toTraceEvent(event, isParticipant);
    if (traceEvent) yield traceEvent;
  }
  for (const view of cluster.groups()) if (outdated.has(view.group)) yield groupChangedEvent(view, isParticipant);
}

function toTraceEvent(event: ClusterEvent, isParticipant: (client: string) => boolean): TraceEvent | null {
  const processOf = (client: string) => (isParticipant(client) ? client : null);
  switch (event.kind) {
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
      return groupChangedEvent(event, isParticipant);
    case 'member-joined':
      return null;
    case 'member-removed': {
      const { group, memberId, clientId, cause } = event;
      return { kind: 'member-removed', group, memberId, process: processOf(clientId), why: cause };
    }
    case 'offset-expired': {
      const { group, topic, partition, offset } = event;
      return { kind: 'offset-expired', group, topic, partition, offset };
    }
  }
}

function groupChangedEvent(
  { group, state, generation, members }: GroupView,
  isParticipant: (client: string) => boolean,
): TraceEvent {
  return {
    kind: 'group-changed',
    group,
    state,
    generation,
    members: members.map(({ memberId, clientId, ...rest }) => ({
      memberId,
      process: isParticipant(clientId) ? clientId : null,
      ...rest,
    })),
  };
}
