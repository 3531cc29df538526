import type { SqlClient } from '../ports.ts';
import { type HistoryRepository, sqlHistoryRepository } from './repository.ts';

const selectMarkerStatement = 'SELECT event_id FROM inbox WHERE event_id = $1';

const insertMarkerStatement = `INSERT INTO inbox(event_id)
VALUES ($1)
RETURNING event_id`;

/**
 * Deliberately buggy: checks for the inbox row, then inserts it. Another consumer can insert the same row between the
 * two statements. With a unique key the second INSERT fails; without one the race goes unnoticed.
 */
export function checkThenInsertRepository(sql: SqlClient): HistoryRepository {
  return {
    ...sqlHistoryRepository(sql),
    tryInbox: async (eventId) => {
      const { rows } = await sql.query('sql', selectMarkerStatement, [eventId]);
      if (rows.length > 0) return false;
      await sql.query('tryInbox', insertMarkerStatement, [eventId]);
      return true;
    },
  };
}
