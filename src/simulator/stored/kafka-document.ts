// The keys of the JSON trace for transactions, pauses, compaction and replicas. Each is absent if it has nothing to say.

import type {
  KafkaChangesDocument,
  KafkaFinalDocument,
  PartitionReplicasDocument,
} from '../json-trace/kafka-document.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { ReplicasChanged } from '../trace/log-event.ts';
import type { PartitionState } from '../trace/partition-state.ts';
import { eventsOf } from '../trace/steps.ts';
import { topicsOf } from '../trace/world-event.ts';
import type { WorldState } from '../trace/world-state.ts';

export function kafkaChanges(events: readonly TraceEvent[]): KafkaChangesDocument {
  const replicaEvents = eventsOf(events, 'replicas-changed').filter(({ change }) => change !== 'progress');
  return withoutEmpty({
    transactions: eventsOf(events, 'transaction-changed').map(({ transactionalId, state, cause }) => ({
      transactionalId,
      state,
      cause: cause ?? null,
    })),
    markers: eventsOf(events, 'marker-appended').map(({ topic, partition, offset, transactionalId, outcome }) => ({
      topic,
      partition,
      offset,
      transactionalId,
      outcome,
    })),
    pendingOffsets: eventsOf(events, 'offset-pending').map(pendingOffset),
    paused: eventsOf(events, 'pause-changed').map(({ process, topic, partitions }) => ({ process, topic, partitions })),
    compacted: eventsOf(events, 'log-compacted').map(({ topic, partition, offsets }) => ({
      topic,
      partition,
      offsets,
    })),
    partitionReplicas: replicaEvents.map((event) => ({ ...partitionReplicas(event), change: event.change })),
  });
}

export function kafkaFinal(world: WorldState): KafkaFinalDocument {
  const logs = [...world.partitions.values()].flat();
  const paused = [...world.processes.keys()].flatMap((process) => {
    const group = world.groupOf(process);
    return (group ? topicsOf(group) : []).map((topic) => ({
      process,
      topic,
      partitions: world.pausedPartitions(process, topic),
    }));
  });
  return withoutEmpty({
    transactions: [...world.transactions.values()].map(({ transactionalId, state, cause }) => ({
      transactionalId,
      state,
      cause: cause ?? null,
    })),
    markers: logs.flatMap(({ topic, partition, markers }) =>
      markers.map(({ offset, transactionalId, outcome }) => ({ topic, partition, offset, transactionalId, outcome })),
    ),
    lastStableOffsets: world.transactions.size === 0 ? [] : logs.map(lastStableOffset),
    pendingOffsets: world.pendingOffsets.map(pendingOffset),
    paused: paused.filter(({ partitions }) => partitions.length > 0),
    partitionReplicas: logs.flatMap(({ replicas }) => (replicas ? partitionReplicas(replicas) : [])),
  });
}

function lastStableOffset({ topic, partition, lastStableOffset: offset }: PartitionState) {
  return { topic, partition, offset };
}

function pendingOffset({ group, topic, partition, offset, transactionalId }: WorldState['pendingOffsets'][number]) {
  return { group, topic, partition, offset, transactionalId };
}

function partitionReplicas(event: ReplicasChanged): PartitionReplicasDocument {
  const { topic, partition, leader, leaderEpoch, highWatermark } = event;
  const replicas = event.replicas.map(({ broker, logEnd, inSync, state }) => ({ broker, logEnd, inSync, state }));
  return { topic, partition, leader, leaderEpoch, highWatermark, replicas };
}

function withoutEmpty<Lists extends Record<string, readonly unknown[]>>(lists: Lists): Partial<Lists> {
  return Object.fromEntries(Object.entries(lists).filter(([, list]) => list.length > 0)) as Partial<Lists>;
}
