import { describe, expect, it } from 'vitest';
import type { Session } from '../../../../src/servers/postgres/database.ts';
import type { ServerOf } from './suite.ts';

/** The first row, or else the command tag or the SQLSTATE. */
async function answerTo(session: Session, text: string): Promise<string> {
  const { answer } = await session.execute(text);
  if (answer.kind !== 'done') return answer.kind === 'error' ? answer.failure.code : answer.kind;
  return answer.result.rows[0]?.join(' ') ?? answer.result.tag;
}

const setLevel = 'SET TRANSACTION ISOLATION LEVEL REPEATABLE READ';
const state = `SELECT current_setting('transaction_isolation'), current_setting('work_mem'), count(*),
  current_user LIKE 'inbox_sim_session%' FROM t`;

export function describeTransactionModes(server: ServerOf): void {
  /** Runs `statements` in a transaction of A. `other` stands for a turn of B, which holds a table lock. */
  async function transactionWith(statements: readonly string[]): Promise<Session> {
    const database = await server().createDatabase('d', 'CREATE TABLE t(a int); CREATE TABLE u(a int)');
    const a = database.driverSession('A');
    const b = database.session('B');
    await b.begin();
    await b.execute('LOCK u');
    await a.begin();
    for (const text of statements) {
      await (text === 'other' ? b.execute('SELECT 1') : a.execute(text));
      await a.uncommitted();
    }
    return a;
  }

  describe('SET TRANSACTION', () => {
    it.each([
      [["SET LOCAL work_mem = '1MB'"], '1MB'],
      [["SET work_mem = '1MB'", "SET LOCAL app.tenant = 'a'", "SET LOCAL TIME ZONE 'Asia/Tokyo'"], '1MB'],
      [["SET LOCAL work_mem = '1MB'", 'other', 'SHOW work_mem', 'other'], '1MB'],
      [['SET TRANSACTION READ ONLY', 'SET TRANSACTION READ WRITE', 'SET CONSTRAINTS ALL DEFERRED'], '4MB'],
      [['SET TRANSACTION ISOLATION LEVEL SERIALIZABLE', '-- nothing'], '4MB'],
      [['LOCK t', 'other'], '4MB'],
      [["SET LOCAL work_mem = '1MB'", 'RESET ALL', 'LOCK t'], '4MB'],
      [['SAVEPOINT s', "SET LOCAL work_mem = '1MB'", 'SHOW nothing', 'ROLLBACK TO s', 'RELEASE s'], '4MB'],
      [['SELECT 1', 'COMMIT AND CHAIN', "SET LOCAL work_mem = '1MB'"], '1MB'],
    ])('is accepted after %j', async (statements, workMem) => {
      const a = await transactionWith(statements);
      expect([await answerTo(a, setLevel), await answerTo(a, state)]).toEqual([
        'SET',
        `repeatable read ${workMem} 0 t`,
      ]);
    });

    it.each(["SET LOCAL transaction_isolation = 'serializable'", 'BEGIN ISOLATION LEVEL SERIALIZABLE'])(
      'can be written as %s',
      async (text) => {
        const a = await transactionWith(["SET LOCAL work_mem = '1MB'"]);
        await a.execute(text);
        expect(await answerTo(a, state)).toBe('serializable 1MB 0 t');
      },
    );

    it.each([[['SELECT 1']], [['SELECT 1', 'other']], [['SAVEPOINT s']]])('fails after %j', async (statements) => {
      expect(await answerTo(await transactionWith(statements), setLevel)).toBe('25001');
    });
  });

  it("preserves the session's role after rolling back a transaction that another session interrupted", async () => {
    const a = await transactionWith(['SELECT 1', 'other', 'SELECT 1', 'ROLLBACK']);
    expect(await answerTo(a, state)).toBe('read committed 4MB 0 t');
  });
}
