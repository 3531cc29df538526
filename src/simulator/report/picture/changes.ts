import { scenarioStart } from '../../../common/base/time.ts';
import type { RowChange } from '../../../common/model/sql.ts';
import type { PictureChange, PictureRowChange } from '../../picture/picture.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { polledRecords } from '../../trace/fetched-records.ts';
import type { LogCompacted, ReplicasChanged } from '../../trace/log-event.ts';
import type { TransactionChange } from '../../trace/session-history.ts';
import type { MarkerAppended, OffsetPending, TransactionChanged } from '../../trace/transaction-event.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { formats } from './local-text.ts';

/** Applies the event to `world` and returns what it changes in the picture. */
export function applyEvent(event: TraceEvent, world: WorldState): PictureChange[] {
  const changes = toPictureChanges(event, world);
  world.apply(event);
  if (event.kind === 'operation') {
    const fetched = new Map(polledRecords(event).map((record) => [`${record.partition} ${record.topic}`, record]));
    for (const { topic, partition } of fetched.values()) {
      const offset = world.position(event.actor, topic, partition);
      changes.push({ kind: 'position', consumer: event.actor, topic, partition, offset });
    }
  }
  let consumer = '';
  if (event.kind === 'process') consumer = event.name;
  else if (event.kind === 'assignment-changed') consumer = event.process;
  return [...changes, ...assignmentChanges(consumer, world), ...lastStableOffsetChanges(event, world)];
}

function assignmentChanges(consumer: string, world: WorldState): PictureChange[] {
  const group = world.groupOf(consumer);
  return (group ? topicsOf(group) : []).map((topic) => ({
    kind: 'assignment',
    consumer,
    partitions: world.processes.get(consumer)?.alive ? world.partitionsOf(consumer, topic) : [],
    ...(group?.topics && { topic }),
  }));
}

/** Returns the partition whose log or replicas the event changes, if any. */
function changedPartition(event: TraceEvent): { readonly topic: string; readonly partition: number } | null {
  switch (event.kind) {
    case 'record-appended':
      return event.record;
    case 'marker-appended':
    case 'log-start-moved':
    case 'log-truncated':
    case 'log-compacted':
    case 'replicas-changed':
      return event;
    default:
      return null;
  }
}

function lastStableOffsetChanges(event: TraceEvent, world: WorldState): PictureChange[] {
  const place = changedPartition(event);
  if (!place || world.transactions.size === 0) return [];
  const { topic, partition } = place;
  const log = world.partition(topic, partition);
  const hasTransactions =
    log.markers.length > 0 || log.lastStableOffset < log.highWatermark || log.records.at(-1)?.transaction !== undefined;
  return [{ kind: 'last-stable', topic, partition, offset: hasTransactions ? log.lastStableOffset : null }];
}

/** Truncates a value, because a picture repeats it in the record and in every message about that record. */
export function shownValue(value: string | null): string | null {
  return value && formats.en.truncate(value);
}

export function transactionChange({ database, session, rows }: TransactionChange): PictureChange {
  return { kind: 'transaction', database, session, rows: rows?.map(rowChange) ?? null };
}

function rowChange({ table, kind, before, after }: RowChange): PictureRowChange {
  return { table, change: kind, before, after };
}

function pickPartitionOffset({ topic, partition, offset }: { topic: string; partition: number; offset: number }) {
  return { topic, partition, offset };
}

function toPictureChanges(event: TraceEvent, worldBefore: WorldState): PictureChange[] {
  switch (event.kind) {
    case 'world-began':
      return event.topics.map(({ name, partitions }) => ({ kind: 'partitions', topic: name, count: partitions }));
    case 'partitions-added':
      return [{ kind: 'partitions', topic: event.topic, count: event.partitions }];
    case 'rows-committed':
      return event.changes.map((change) => ({ kind: 'row', database: event.database, ...rowChange(change) }));
    case 'record-appended': {
      const { record, transactionalId: transaction } = event;
      const content = { key: record.key, event: event.event, value: shownValue(record.value) };
      return [
        {
          kind: 'record',
          ...pickPartitionOffset(record),
          ...content,
          ...(transaction !== undefined && { transaction }),
        },
      ];
    }
    case 'marker-appended':
    case 'offset-pending':
    case 'transaction-changed':
    case 'log-compacted':
    case 'replicas-changed':
      return brokerChanges(event, worldBefore);
    case 'pause-changed':
      return [{ kind: 'paused', consumer: event.process, topic: event.topic, partitions: event.partitions }];
    case 'log-start-moved':
      return [{ kind: 'log-start', ...pickPartitionOffset(event) }];
    case 'log-truncated':
      return [{ kind: 'log-end', ...pickPartitionOffset(event) }];
    case 'offset-committed':
      return [{ kind: 'committed', group: event.group, ...pickPartitionOffset(event) }];
    case 'offset-expired':
      return [{ kind: 'committed', group: event.group, ...pickPartitionOffset(event), offset: null }];
    case 'broker-changed':
      return event.text === 'up' || event.text === 'down' ? [{ kind: 'broker', isUp: event.text === 'up' }] : [];
    case 'effect-done':
      return [{ kind: 'effect', effect: event.effect, event: event.event, actor: event.actor }];
    case 'clock-advanced':
      return [{ kind: 'clock', elapsed: event.clock - scenarioStart }];
    case 'process': {
      const { name, state } = event;
      if (state === 'started') return [{ kind: 'participant', name, state: 'running' }];
      const group = worldBefore.groupOf(name);
      const clearedPositions = (group ? topicsOf(group) : []).flatMap((topic) =>
        lostPositions(name, topic, worldBefore),
      );
      return [{ kind: 'participant', name, state }, ...clearedPositions];
    }
    case 'assignment-changed':
      return lostPositions(event.process, event.topic, worldBefore, event.partitions);
    case 'position-moved':
      return [{ kind: 'position', consumer: event.process, ...pickPartitionOffset(event) }];
    case 'operation':
    case 'concluded':
    case 'record-queued':
    case 'group-changed':
    case 'member-removed':
    case 'membership-lost':
    case 'commit-refused':
    case 'transaction-began':
    case 'session-ended':
    case 'step-began':
    case 'step-skipped':
    case 'step-ended':
    case 'expectation':
    case 'fault-unfired':
    case 'notified':
    case 'still-asleep':
    case 'step-waited':
    case 'group-waits':
    case 'code-failed':
    case 'query-answered':
    case 'program-failed':
    case 'program-log':
    case 'transaction-left-open':
    case 'stray-rollback':
    case 'drain-began':
    case 'run-stopped':
    case 'run-ended':
      return [];
  }
}

function brokerChanges(
  event: MarkerAppended | OffsetPending | TransactionChanged | LogCompacted | ReplicasChanged,
  worldBefore: WorldState,
): PictureChange[] {
  switch (event.kind) {
    case 'marker-appended':
      return [
        {
          kind: 'transaction-marker',
          ...pickPartitionOffset(event),
          transaction: event.transactionalId,
          outcome: event.outcome,
        },
      ];
    case 'offset-pending':
      return [
        { kind: 'pending', group: event.group, ...pickPartitionOffset(event), transaction: event.transactionalId },
      ];
    case 'transaction-changed': {
      const { transactionalId: transaction, process: producer, state, previous } = event;
      const isFenced = previous !== undefined && previous !== producer && worldBefore.processes.get(previous)?.alive;
      return [{ kind: 'kafka-transaction', transaction, producer, state, ...(isFenced && { fenced: previous }) }];
    }
    case 'log-compacted':
      return [{ kind: 'compacted', topic: event.topic, partition: event.partition, offsets: event.offsets }];
    case 'replicas-changed': {
      const { topic, partition, leader, highWatermark, replicas } = event;
      return [{ kind: 'replicas', topic, partition, leader, highWatermark, replicas }];
    }
  }
}

function lostPositions(
  consumer: string,
  topic: string,
  world: WorldState,
  keptPartitions: readonly number[] = [],
): PictureChange[] {
  return (world.partitions.get(topic) ?? [])
    .filter(
      ({ partition }) => world.position(consumer, topic, partition) !== null && !keptPartitions.includes(partition),
    )
    .map(({ partition }) => ({ kind: 'position', consumer, topic, partition, offset: null }));
}
