import type { StoredMarker, StoredRecord } from '../../trace/partition-state.js';
import { topicsOf } from '../../trace/world-event.js';
import type { WorldState } from '../../trace/world-state.js';

/** Tables, offsets, logs and effects, in the form of a scenario's final expectations. */
export function describeFinalState(world: WorldState): Readonly<Record<string, unknown>> {
  const tables = [...world.databases].flatMap(([database, all]) =>
    [...all].map(
      ([table, stored]) => [`${database}.${table}`, [...stored.rows()].map(({ values }) => values)] as const,
    ),
  );
  const logs = [...world.partitions].map(([topic, all]) => {
    return [topic, Object.fromEntries(all.map((log) => [log.partition, log.recordsAndMarkers.map(describeLogEntry)]))];
  });
  const offsets = [...world.groups.values()].flatMap((group) => {
    const topics = topicsOf(group).flatMap((topic) => {
      const committed = (world.partitions.get(topic) ?? []).flatMap(({ partition }) => {
        const offset = world.committed(group.name, topic, partition);
        return offset === null ? [] : [[partition, offset] as const];
      });
      return committed.length === 0 ? [] : [[topic, Object.fromEntries(committed)] as const];
    });
    return topics.length === 0 ? [] : [[group.name, Object.fromEntries(topics)] as const];
  });
  return {
    tables: Object.fromEntries(tables),
    offsets: Object.fromEntries(offsets),
    log: Object.fromEntries(logs),
    ledger: world.ledger.map(({ effect, event }) => [effect, event]),
  };
}

function describeLogEntry(entry: StoredRecord | StoredMarker): unknown {
  if (!('record' in entry)) return { marker: entry.outcome === 'committed' ? 'commit' : 'abort' };
  const { event, transaction } = entry;
  return transaction ? { ...(event !== null && { event }), transaction: transaction.state } : event;
}
