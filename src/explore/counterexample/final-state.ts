import type { StoredMarker, StoredRecord } from '../../simulator/trace/partition-state.ts';
import { topicsOf } from '../../simulator/trace/world-event.ts';
import type { WorldState } from '../../simulator/trace/world-state.ts';

/**
 * Tables, offsets, logs and effects, in the form of a scenario's final expectations. It omits the tables that differ in
 * `rerun`, such as one that stores a transaction id as a number.
 */
export function describeFinalState(world: WorldState, rerun = world): Readonly<Record<string, unknown>> {
  const rerunTables = describeTables(rerun);
  const repeatableTables = Object.entries(describeTables(world)).filter(
    ([name, rows]) => JSON.stringify(rows) === JSON.stringify(rerunTables[name]),
  );
  return {
    tables: Object.fromEntries(repeatableTables),
    offsets: describeOffsets(world),
    log: describeLogs(world),
    ledger: world.ledger.map(({ effect, event }) => [effect, event]),
  };
}

function describeTables(world: WorldState): Record<string, unknown> {
  const rowsByTable = new Map<string, unknown>();
  for (const [database, tables] of world.databases) {
    for (const [table, stored] of tables) {
      const rows = [...stored.rows()].map(({ values }) => values);
      rowsByTable.set(`${database}.${table}`, rows);
    }
  }
  return Object.fromEntries(rowsByTable);
}

function describeLogs(world: WorldState): Record<string, unknown> {
  const logsByTopic = new Map<string, unknown>();
  for (const [topic, logs] of world.partitions) {
    const entriesByPartition = logs.map((log) => [log.partition, log.recordsAndMarkers.map(describeLogEntry)]);
    logsByTopic.set(topic, Object.fromEntries(entriesByPartition));
  }
  return Object.fromEntries(logsByTopic);
}

/** The committed offsets by group, topic and partition. Groups and topics without any are omitted. */
function describeOffsets(world: WorldState): Record<string, unknown> {
  const byGroup = new Map<string, unknown>();
  for (const group of world.groups.values()) {
    const byTopic = new Map<string, unknown>();
    for (const topic of topicsOf(group)) {
      const byPartition = new Map<number, number>();
      for (const { partition } of world.partitions.get(topic) ?? []) {
        const offset = world.committed(group.name, topic, partition);
        if (offset !== null) byPartition.set(partition, offset);
      }
      if (byPartition.size > 0) byTopic.set(topic, Object.fromEntries(byPartition));
    }
    if (byTopic.size > 0) byGroup.set(group.name, Object.fromEntries(byTopic));
  }
  return Object.fromEntries(byGroup);
}

function describeLogEntry(entry: StoredRecord | StoredMarker): unknown {
  if (!('record' in entry)) return { marker: entry.outcome === 'committed' ? 'commit' : 'abort' };
  const { event, transaction } = entry;
  return transaction ? { ...(event !== null && { event }), transaction: transaction.state } : event;
}
