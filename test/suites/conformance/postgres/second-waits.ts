import { describe, expect, it } from 'vitest';
import type { Database, Session } from '../../../../src/servers/postgres/database.ts';
import { blocked } from '../../../support/answers.ts';
import type { ServerOf } from './suite.ts';

const schema = 'CREATE TABLE t(id serial, k int PRIMARY KEY, v text); INSERT INTO t(k, v) VALUES (0, 0)';

async function beginWith(database: Database, name: string, statement: string): Promise<Session> {
  const session = database.session(name);
  await session.begin();
  await session.execute(statement);
  return session;
}

export function describeSecondWaits(server: ServerOf): void {
  describe('a statement that waits twice', () => {
    it('skips no sequence value if it first waited for the table', async () => {
      const database = await server().createDatabase('d', schema);
      const a = await beginWith(database, 'A', 'INSERT INTO t(k) VALUES (7)');
      const b = await beginWith(database, 'B', 'LOCK TABLE t');
      expect(await database.session('C').execute('INSERT INTO t(k) VALUES (7) RETURNING id')).toEqual(blocked('B'));
      await b.close();
      expect((await a.rollback()).resumed).toMatchObject([{ answer: { result: { rows: [['3']] } } }]);
    });

    it('skips no sequence value if only its second row needs one', async () => {
      const database = await server().createDatabase('d', schema);
      const a = await beginWith(database, 'A', 'INSERT INTO t(k) VALUES (7)');
      const b = await beginWith(database, 'B', 'INSERT INTO t(k) VALUES (8)');
      const insert = 'INSERT INTO t(id, k) VALUES (100, 7), (DEFAULT, 8) RETURNING id';
      expect(await database.session('C').execute(insert)).toEqual(blocked('A'));
      await a.rollback();
      expect((await b.rollback()).resumed).toMatchObject([{ answer: { result: { rows: [['100'], ['4']] } } }]);
    });

    it('joins the end of the queue for a row if it first waited for the table', async () => {
      const database = await server().createDatabase('d', schema);
      const a = await beginWith(database, 'A', "UPDATE t SET v = 'A'");
      const d = await beginWith(database, 'D', 'DELETE FROM t WHERE k = 9');
      const b = await beginWith(database, 'B', 'LOCK TABLE t');
      await beginWith(database, 'C', "UPDATE t SET v = 'C'");
      expect(await d.execute("UPDATE t SET v = 'D'")).toEqual(blocked('A'));
      await b.close();
      expect((await a.rollback()).resumed.map(({ session }) => session.name)).toEqual(['D']);
    });
  });
}
