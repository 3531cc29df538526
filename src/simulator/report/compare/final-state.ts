import { recordName } from '../../../common/model/record.ts';
import type { Row } from '../../../common/model/sql.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { WorldState } from '../../trace/world-state.ts';

/** One item of the final state. */
export interface StateEntry {
  /** A table, a record, a group's partition or an effect. */
  readonly label: string;
  readonly text: string;
}

/** The final state: rows, Kafka records, committed offsets and effects. */
export function finalStateEntries(world: WorldState): StateEntry[] {
  const rows = [...world.databases].flatMap(([database, tables]) =>
    [...tables.values()].flatMap((table) =>
      [...table.rows()].map(({ values }) => ({ label: `${database}.${table.info.name}`, text: rowText(values) })),
    ),
  );
  const log = [...world.partitions.values()].flat().flatMap(({ records }) =>
    records.map(({ record, event, transaction }) => ({
      label: recordName(record),
      text: (event ?? record.value ?? 'NULL') + (transaction ? `, ${transaction.state}` : ''),
    })),
  );
  const offsets = [...world.groups.values()].flatMap((group) =>
    topicsOf(group)
      .flatMap((topic) => world.partitions.get(topic) ?? [])
      .map(({ topic, partition, highWatermark: end }) => ({
        label: `${group.name} ${topic}-${partition}`,
        text: `${world.committed(group.name, topic, partition) ?? '-'}/${end}`,
      })),
  );
  const effects = world.ledger.map(({ effect, event }) => ({ label: effect, text: event ?? '-' }));
  return [...rows, ...log, ...offsets, ...effects];
}

function rowText(row: Row): string {
  return row.map((value) => value ?? 'NULL').join(', ');
}
