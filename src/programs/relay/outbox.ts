import type { NewRecord } from '../../model/record.js';
import type { SqlResult } from '../../model/sql.js';
import type { OutboxRow } from '../ports.js';

/** Whether the event id is stored in the outbox row or, wrongly, generated on every publish. */
export type EventIdSource = 'row' | 'publish';

export type RecordsPerRow = 'one-record' | 'with-tombstone' | 'fan-out';

export function rowsOf({ columns, rows }: SqlResult): OutboxRow[] {
  return rows.map((row) => Object.fromEntries(columns.map((column, index) => [column, row[index] ?? null])));
}

/**
 * Builds the Kafka record for a row of the ticket outbox (`event_id`, `ticket_id`) or the order outbox (`id`,
 * `aggregate_id`). The key is the ticket or order id, so all of its events go to one partition.
 */
export function toRecord(row: OutboxRow, topic: string, eventId: EventIdSource, newId: () => string): NewRecord {
  const fields = fieldsOf(JSON.parse(row.payload ?? 'null'));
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

/** Builds all records of a row, in the order in which they are sent. */
export function toRecords(row: OutboxRow, records: RecordsPerRow, build: (row: OutboxRow) => NewRecord): NewRecord[] {
  const payload: unknown = JSON.parse(row.payload ?? 'null');
  if (records === 'fan-out' && Array.isArray(payload)) return payload.map((element) => build(elementRow(row, element)));
  const record = build(row);
  return records === 'with-tombstone' && fieldsOf(payload).op === 'd' ? [record, { ...record, value: null }] : [record];
}

/** An element of a fan-out has the event id and the key of its row, unless it sets its own. */
function elementRow(row: OutboxRow, element: unknown): OutboxRow {
  const fields = fieldsOf(element);
  const own = ['event_id', 'ticket_id' in row ? 'ticket_id' : 'aggregate_id']
    .filter((column) => ['string', 'number'].includes(typeof fields[column]))
    .map((column) => [column, String(fields[column])]);
  return { ...row, ...Object.fromEntries(own), payload: JSON.stringify(element) };
}

function fieldsOf(payload: unknown): Readonly<Record<string, unknown>> {
  return typeof payload === 'object' && payload !== null && !Array.isArray(payload) ? { ...payload } : { payload };
}
