// Converts an outbox row into the records that a relay publishes. The invariants also use this to find a row's
// unpublished records.

import { type EventIdPaths, extractEventId, withEventId } from './event-id.ts';
import { isJsonNumber, isJsonObject, parseJson, stringifyJson } from './json.ts';
import type { NewRecord } from './record.ts';
import type { SqlValue } from './sql.ts';

/** Values by column name. */
export type OutboxRow = Readonly<Record<string, SqlValue>>;

export type RecordsPerRow = 'one-record' | 'with-tombstone' | 'fan-out';

export interface PublishOptions {
  readonly topic: string;
  readonly eventId?: EventIdPaths | undefined;
  readonly records: RecordsPerRow;
}

/**
 * Builds all records of a row of the ticket outbox (`event_id`, `ticket_id`) or the order outbox (`id`,
 * `aggregate_id`), in the order in which they are sent. `newId` replaces the event id of the row.
 * @throws SyntaxError if the payload is not JSON.
 */
export function toRecords(row: OutboxRow, publishing: PublishOptions, newId?: () => string): NewRecord[] {
  const { records, eventId } = publishing;
  const text = row.payload ?? 'null';
  // The second parser only throws the error.
  const payload: unknown = parseJson(text) ?? JSON.parse(text);
  if (records === 'fan-out' && Array.isArray(payload))
    return payload.map((element) => toRecord(elementRow(row, element, eventId), element, publishing, newId));
  const record = toRecord(row, payload, publishing, newId);
  // Debezium marks a deletion with `op: d`.
  const isDeletion = fieldsOf(payload).op === 'd';
  return records === 'with-tombstone' && isDeletion ? [record, { ...record, value: null }] : [record];
}

/** Builds one record. Its key is the ticket or order id, so all events of an aggregate go to one partition. */
function toRecord(
  row: OutboxRow,
  payload: unknown,
  { topic, eventId }: PublishOptions,
  newId?: () => string,
): NewRecord {
  const type = row.event_type == null ? {} : { event_type: row.event_type };
  const key = row.ticket_id ?? row.aggregate_id ?? null;
  const value = stringifyJson({ ...type, ...fieldsOf(payload) });
  const id = newId ? newId() : (row.event_id ?? row.id ?? null);
  return withEventId<NewRecord>({ topic, partition: null, key, value, headers: [] }, eventId, id);
}

/** A fan-out element inherits its row's event id and key, unless it sets them itself. */
function elementRow(row: OutboxRow, element: unknown, eventIdPaths: EventIdPaths | undefined): OutboxRow {
  const fields = fieldsOf(element);
  const overrides = ['event_id', 'ticket_id' in row ? 'ticket_id' : 'aggregate_id']
    .filter((column) => typeof fields[column] === 'string' || isJsonNumber(fields[column]))
    .map((column) => [column, String(fields[column])]);
  const id = extractEventId({ key: null, value: stringifyJson(fields), headers: [] }, eventIdPaths);
  return { ...row, ...Object.fromEntries(overrides), ...(id !== null && { event_id: id }) };
}

function fieldsOf(payload: unknown): Readonly<Record<string, unknown>> {
  return isJsonObject(payload) ? payload : { payload };
}
