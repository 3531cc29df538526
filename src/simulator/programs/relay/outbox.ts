import type { SqlResult } from '../../../common/model/sql.ts';
import type { OutboxRow } from '../ports.ts';

/**
 * Where the event id comes from. `publish` is a deliberate bug: it generates a new id on every attempt instead of using
 * the outbox row's id.
 */
export type EventIdSource = 'row' | 'publish';

export function toOutboxRows({ columns, rows }: SqlResult): OutboxRow[] {
  return rows.map((row) => Object.fromEntries(columns.map((column, index) => [column, row[index] ?? null])));
}
