import type { NewRecord } from '../../model/record.js';
import type { SqlResult } from '../../model/sql.js';
import type { OutboxRow } from '../ports.js';

/** Whether the event id is stored in the outbox row or, wrongly, generated on every publish. */
export type EventIdSource = 'row' | 'publish';

export function rowsOf({ columns, rows }: SqlResult): OutboxRow[] {
  return rows.map((row) => Object.fromEntries(columns.map((column, index) => [column, row[index] ?? null])));
}

/**
 * Builds the Kafka record for a row of the ticket outbox (`event_id`, `ticket_id`) or the order outbox (`id`,
 * `aggregate_id`). The key is the ticket or order id, so all of its events go to one partition.
 */
export function toRecord(row: OutboxRow, topic: string, eventId: EventIdSource, newId: () => string): NewRecord {
  const payload: unknown = JSON.parse(row.payload ?? 'null');
  const fields = typeof payload === 'object' && payload !== null && !Array.isArray(payload) ? payload : { payload };
  const type = row.event_type == null ? {} : { event_type: row.event_type };
  const id = eventId === 'row' ? (row.event_id ?? row.id ?? null) : newId();
  return {
    topic,
    partition: null,
    key: row.ticket_id ?? row.aggregate_id ?? null,
    value: JSON.stringify({ ...type, ...fields, event_id: id }),
    headers: [],
  };
}
