import { scenarioStart } from '../../base/time.js';
import type { RowChange } from '../../model/sql.js';
import type { Change, PictureRowChange } from '../../picture/picture.js';
import type { TraceEvent } from '../../trace/event.js';
import { fetchedRecords } from '../../trace/fetched-records.js';
import type { TransactionChange } from '../../trace/session-history.js';
import type { WorldState } from '../../trace/world-state.js';

/** Applies the event to `world` and returns what it changes in the picture. */
export function applyEvent(event: TraceEvent, world: WorldState): Change[] {
  const changes = changesOf(event, world);
  world.apply(event);
  if (event.kind === 'operation') {
    for (const { topic, partition } of new Map(fetchedRecords(event).map((each) => [each.partition, each])).values()) {
      const offset = world.position(event.actor, topic, partition);
      changes.push({ kind: 'position', consumer: event.actor, topic, partition, offset });
    }
  }
  const consumer = event.kind === 'process' ? event.name : event.kind === 'assignment-changed' ? event.process : '';
  const info = world.processes.get(consumer);
  if (info?.group)
    changes.push({ kind: 'assignment', consumer, partitions: info.alive ? world.partitionsOf(consumer) : [] });
  return changes;
}

export function transactionChange({ database, session, rows }: TransactionChange): Change {
  return { kind: 'transaction', database, session, rows: rows?.map(rowChange) ?? null };
}

function rowChange({ table, kind, before, after }: RowChange): PictureRowChange {
  return { table, change: kind, before, after };
}

function offsetOf({ topic, partition, offset }: { topic: string; partition: number; offset: number }) {
  return { topic, partition, offset };
}

function changesOf(event: TraceEvent, before: WorldState): Change[] {
  switch (event.kind) {
    case 'world-began':
      return event.topics.map(({ name, partitions }) => ({ kind: 'partitions', topic: name, count: partitions }));
    case 'partitions-added':
      return [{ kind: 'partitions', topic: event.topic, count: event.partitions }];
    case 'rows-committed':
      return event.changes.map((change) => ({ kind: 'row', database: event.database, ...rowChange(change) }));
    case 'record-appended':
      return [{ kind: 'record', ...offsetOf(event.record), key: event.record.key, event: event.event }];
    case 'log-start-moved':
      return [{ kind: 'log-start', ...offsetOf(event) }];
    case 'log-truncated':
      return [{ kind: 'log-end', ...offsetOf(event) }];
    case 'offset-committed':
      return [{ kind: 'committed', group: event.group, ...offsetOf(event) }];
    case 'offset-expired':
      return [{ kind: 'committed', group: event.group, ...offsetOf(event), offset: null }];
    case 'broker-changed':
      return event.text === 'up' || event.text === 'down' ? [{ kind: 'broker', isUp: event.text === 'up' }] : [];
    case 'effect-done':
      return [{ kind: 'effect', effect: event.effect, event: event.event, actor: event.actor }];
    case 'clock-advanced':
      return [{ kind: 'clock', elapsed: event.clock - scenarioStart }];
    case 'process': {
      const { name, state } = event;
      if (state === 'started') return [{ kind: 'participant', name, state: 'running' }];
      return [{ kind: 'participant', name, state }, ...lostPositions(name, [], before)];
    }
    case 'assignment-changed':
      return lostPositions(event.process, event.partitions, before);
    case 'position-moved':
      return [{ kind: 'position', consumer: event.process, ...offsetOf(event) }];
    case 'operation':
    case 'concluded':
    case 'record-queued':
    case 'group-changed':
    case 'member-removed':
    case 'membership-lost':
    case 'commit-refused':
    case 'log-compacted':
    case 'replicas-changed':
    case 'transaction-began':
    case 'transaction-changed':
    case 'marker-appended':
    case 'offset-pending':
    case 'pause-changed':
    case 'session-ended':
    case 'step-began':
    case 'step-skipped':
    case 'step-ended':
    case 'expectation':
    case 'fault-unfired':
    case 'query-answered':
    case 'program-failed':
    case 'program-log':
    case 'transaction-left-open':
    case 'drain-began':
    case 'run-stopped':
    case 'run-ended':
      return [];
  }
}

function lostPositions(consumer: string, kept: readonly number[], world: WorldState): Change[] {
  const topic = world.groups.get(world.processes.get(consumer)?.group ?? '')?.topic ?? '';
  return (world.partitions.get(topic) ?? [])
    .filter(({ partition }) => world.position(consumer, topic, partition) !== null && !kept.includes(partition))
    .map(({ partition }) => ({ kind: 'position', consumer, topic, partition, offset: null }));
}
