import { sourceEventOf } from '../../common/model/sql.ts';
import type { RowsCommitted } from '../trace/store-event.ts';
import type { ValueType } from '../trace/values/value-type.ts';
import type { WorldState } from '../trace/world-state.ts';

/** Every event that has ever had a row in a `source` table. */
export type SourceRows = Record<string, SourceRow>;

interface SourceRow {
  readonly table: string;
  readonly eventType: ValueType;
  /** The step that last wrote or deleted the row. */
  readonly step: number;
  readonly exists: boolean;
  /** True if the row is deleted or its table has `pendingColumns`. A loss is then reported as `lost-before-publish`. */
  readonly canCountAsPublished: boolean;
}

export function trackSourceRows(rows: SourceRows, event: RowsCommitted, world: WorldState): void {
  for (const { table, kind, before, after } of event.changes) {
    const { info, eventType } = world.table(event.database, table);
    const qualifiedTable = `${event.database}.${table}`;
    if (kind === 'truncate') trackTableTruncation(rows, qualifiedTable, world.step);
    const id = sourceEventOf(info, after ?? before);
    if (id === null) continue;
    const exists = after !== null;
    const canCountAsPublished = !exists || info.binding?.pendingColumns !== undefined;
    rows[id] = { table: qualifiedTable, eventType, step: world.step, exists, canCountAsPublished };
  }
}

/** TRUNCATE lists no rows, so mark all rows of the table as deleted. */
function trackTableTruncation(rows: SourceRows, qualifiedTable: string, step: number): void {
  for (const [id, row] of Object.entries(rows)) {
    if (row.exists && row.table === qualifiedTable)
      rows[id] = { ...row, step, exists: false, canCountAsPublished: true };
  }
}
