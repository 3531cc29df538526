import { recordName } from '../../model/record.js';
import type { Row } from '../../model/sql.js';
import type { WorldState } from '../../trace/world-state.js';

/** One item of the final state. */
export interface Fact {
  /** A table, a record, a group's partition or an effect. */
  readonly label: string;
  readonly text: string;
}

/** The final state: rows, Kafka records, committed offsets and effects. */
export function endFacts(world: WorldState): Fact[] {
  const rows = [...world.databases].flatMap(([database, tables]) =>
    [...tables.values()].flatMap((table) =>
      [...table.rows()].map(({ values }) => ({ label: `${database}.${table.info.name}`, text: rowText(values) })),
    ),
  );
  const log = [...world.partitions.values()]
    .flat()
    .flatMap(({ records }) =>
      records.map(({ record, event }) => ({ label: recordName(record), text: event ?? record.value ?? 'NULL' })),
    );
  const offsets = [...world.groups.values()].flatMap(({ name, topic }) =>
    (world.partitions.get(topic) ?? []).map(({ partition, highWatermark: end }) => ({
      label: `${name} ${topic}-${partition}`,
      text: `${world.committed(name, topic, partition) ?? '-'}/${end}`,
    })),
  );
  const effects = world.ledger.map(({ effect, event }) => ({ label: effect, text: event ?? '-' }));
  return [...rows, ...log, ...offsets, ...effects];
}

function rowText(row: Row): string {
  return row.map((value) => value ?? 'NULL').join(', ');
}
