import { isJsonObject, parseJson } from '../../../common/model/json.ts';
import { isWellFormedText } from '../../../common/model/record.ts';
import type { SqlClient } from '../ports.ts';

/** A ticket status change. */
export interface HistoryEvent {
  readonly eventId: string;
  readonly ticketId: string;
  readonly fromStatus: string;
  readonly toStatus: string;
  /** ISO 8601. */
  readonly changedAt: string;
}

/** Database access for the History consumer. Each method rejects on failure, and the handler decides the outcome. */
export interface HistoryRepository {
  begin(): Promise<void>;
  /** Inserts the event's inbox row in the open transaction. Returns false if the row already exists. */
  tryInbox(eventId: string): Promise<boolean>;
  saveHistory(event: HistoryEvent): Promise<void>;
  commit(): Promise<void>;
  rollback(): Promise<void>;
}

const tryInboxStatement = `INSERT INTO inbox(event_id)
VALUES ($1)
ON CONFLICT (event_id) DO NOTHING
RETURNING event_id`;

const saveHistoryStatement = `INSERT INTO history_events(event_id, ticket_id, from_status, to_status, changed_at)
VALUES ($1, $2, $3, $4, $5)`;

export function sqlHistoryRepository(sql: SqlClient): HistoryRepository {
  return {
    begin: () => sql.begin(),
    tryInbox: async (eventId) => (await sql.query('tryInbox', tryInboxStatement, [eventId])).rows.length === 1,
    saveHistory: async ({ eventId, ticketId, fromStatus, toStatus, changedAt }) => {
      await sql.query('saveHistory', saveHistoryStatement, [eventId, ticketId, fromStatus, toStatus, changedAt]);
    },
    commit: () => sql.commit(),
    rollback: () => sql.rollback(),
  };
}

/**
 * Parses a record's JSON value. `eventId` is for a topic that stores the id somewhere other than `event_id`.
 * @throws Error if it is not a valid event.
 */
export function decodeHistoryEvent(value: string | null, eventId?: string): HistoryEvent {
  const payload = parseJson(value);
  if (!isJsonObject(payload)) throw new Error('the value is not a JSON object');
  const field = (name: string): string => {
    const fieldValue = payload[name];
    if (typeof fieldValue !== 'string' || !isWellFormedText(fieldValue))
      throw new Error(`the value has no text "${name}"`);
    return fieldValue;
  };
  return {
    eventId: eventId ?? field('event_id'),
    ticketId: field('ticket_id'),
    fromStatus: field('from_status'),
    toStatus: field('to_status'),
    changedAt: field('changed_at'),
  };
}
