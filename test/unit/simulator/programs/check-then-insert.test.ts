import { describe, expect, test } from 'vitest';
import { checkThenInsertRepository } from '../../../../src/simulator/programs/history/check-then-insert.ts';
import { processHistoryOnce } from '../../../../src/simulator/programs/history/process-once.ts';
import { type SqlClient, SqlError } from '../../../../src/simulator/programs/ports.ts';
import { event900 } from '../../../support/fake-repository.ts';

/** A connection that records its statements and their names. `found` says whether the SELECT finds a marker. */
function connection({ found = false, insertFails }: { found?: boolean; insertFails?: Error } = {}): {
  sql: SqlClient;
  asked: string[];
} {
  const asked: string[] = [];
  const sql: SqlClient = {
    begin: async () => void asked.push('begin'),
    query: async (name, statement, [event]) => {
      asked.push(`${name}: ${statement.split('\n').join(' ')} <- ${event}`);
      if (name === 'tryInbox' && insertFails) throw insertFails;
      const rows = name === 'sql' && !found ? [] : [['event-ticket-900']];
      return { tag: `SELECT ${rows.length}`, columns: ['event_id'], rows };
    },
    commit: async () => void asked.push('commit'),
    rollback: async () => void asked.push('rollback'),
  };
  return { sql, asked };
}

const look = 'sql: SELECT event_id FROM inbox WHERE event_id = $1 <- event-ticket-900';
const mark = 'tryInbox: INSERT INTO inbox(event_id) VALUES ($1) RETURNING event_id <- event-ticket-900';

describe('checkThenInsertRepository', () => {
  test('selects first, and inserts if it finds no marker', async () => {
    const { sql, asked } = connection();
    expect(await checkThenInsertRepository(sql).tryInbox('event-ticket-900')).toBe(true);
    expect(asked).toEqual([look, mark]);
  });

  test('inserts nothing if it finds the marker', async () => {
    const { sql, asked } = connection({ found: true });
    expect(await checkThenInsertRepository(sql).tryInbox('event-ticket-900')).toBe(false);
    expect(asked).toEqual([look]);
  });

  test('leaves the other calls unchanged, so a unique violation is an ordinary error', async () => {
    const error = new SqlError('23505', 'inbox_pkey', 'duplicate key value');
    const { sql, asked } = connection({ insertFails: error });
    const result = await processHistoryOnce(checkThenInsertRepository(sql), event900);
    expect(result).toEqual({ outcome: 'unknown', error });
    expect('error' in result && result.error).toBe(error);
    expect(asked).toEqual(['begin', look, mark, 'rollback']);
  });
});
