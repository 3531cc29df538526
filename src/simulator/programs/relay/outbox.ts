import type { SqlResult } from '../../../common/model/sql.js';
import type { OutboxRow } from '../ports.js';

/** Whether the event id is stored in the outbox row or, wrongly, generated on every publish. */
export type EventIdSource = 'row' | 'publish';

export function toOutboxRows({ columns, rows }: SqlResult): OutboxRow[] {
  return rows.map((row) => Object.fromEntries(columns.map((column, index) => [column, row[index] ?? null])));
}
