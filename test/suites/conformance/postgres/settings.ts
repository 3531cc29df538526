import { describe, expect, it } from 'vitest';
import type { Session } from '../../../../src/servers/postgres/database.ts';
import type { ServerOf } from './suite.ts';

const schema = `CREATE FUNCTION log_in(tenant text) RETURNS text
  LANGUAGE sql AS $$ SELECT set_config('app.login', lower(tenant), false) $$`;

async function read(session: Session, name: string) {
  const { answer } = await session.execute('SELECT current_setting($1, true)', [name]);
  return answer.kind === 'done' ? (answer.result.rows[0]?.[0] ?? '') : answer;
}

export function describeSettings(server: ServerOf): void {
  async function two(): Promise<[Session, Session]> {
    const database = await server().createDatabase('d', schema);
    return [database.session('A'), database.session('B')];
  }

  describe('a changed setting', () => {
    it.each([
      ["SELECT set_config('app.tenant', lower('X'), false)", 'app.tenant', 'x', ''],
      ["SELECT set_config('work_mem', '1MB', 'f')", 'work_mem', '1MB', '4MB'],
      ["SELECT log_in('X')", 'app.login', 'x', ''],
    ])('stays with its session after %s', async (statement, name, value, initial) => {
      const [a, b] = await two();
      await a.execute(statement);
      for (let turn = 0; turn < 2; turn++) expect([await read(b, name), await read(a, name)]).toEqual([initial, value]);
    });

    it('outlives a suspended transaction only if it is session-wide and the transaction commits', async () => {
      const database = await server().createDatabase('d', 'CREATE TABLE t(a int)');
      const b = database.session('B');
      for (const work of ['SELECT 1', 'INSERT INTO t VALUES (1)']) {
        for (const ending of [['COMMIT'], ['SELECT 1', 'COMMIT'], ['ROLLBACK'], ['SELECT 1', 'ROLLBACK']]) {
          const a = database.session('A');
          for (const text of ['BEGIN', "SELECT set_config('work_mem', '1MB', 'f')", "SET LOCAL work_mem = '2MB'", work])
            await a.execute(text);
          expect(await read(b, 'work_mem')).toBe('4MB');
          for (const text of ending) await a.execute(text);
          const kept = ending.includes('COMMIT') ? '1MB' : '4MB';
          expect([await read(a, 'work_mem'), await read(b, 'work_mem'), await read(a, 'work_mem')]).toEqual([
            kept,
            '4MB',
            kept,
          ]);
        }
      }
    });

    it('can make one session read-only', async () => {
      const [a, b] = await two();
      await a.execute("SELECT set_config('default_transaction_read_only', lower('ON'), false)");
      await a.begin();
      const name = 'transaction_read_only';
      expect([await read(a, name), await read(b, name), await read(a, name)]).toEqual(['on', 'off', 'on']);
    });

    it.each(["SET LOCAL app.tenant = 'x'", "SELECT set_config('app.tenant', 'x', true)"])(
      'lasts until the end of the transaction after %s',
      async (statement) => {
        const [a, b] = await two();
        await a.begin();
        await a.execute(statement);
        expect([await read(b, 'app.tenant'), await read(a, 'app.tenant')]).toEqual(['', 'x']);
        await a.commit();
        expect([await read(b, 'app.tenant'), await read(a, 'app.tenant')]).toEqual(['', '']);
      },
    );
  });
}
