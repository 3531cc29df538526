import { describe, expect, it } from 'vitest';
import type { Session } from '../../../../src/servers/postgres/database.ts';
import { blocked, done, failed, inserted, releasing, resumedWith, truncated } from '../../../support/answers.ts';
import type { ServerOf } from './suite.ts';

const schema = `
CREATE TABLE t(id int PRIMARY KEY, v int);
INSERT INTO t VALUES (1, 0);
CREATE TABLE u(id int)`;

/** What other sessions can do while one has locked the table in a mode, from the weakest to the strongest. */
const openTo = {
  'ACCESS SHARE': ['SELECT', 'FOR UPDATE', 'INSERT', 'SHARE'],
  'ROW SHARE': ['SELECT', 'FOR UPDATE', 'INSERT', 'SHARE'],
  'ROW EXCLUSIVE': ['SELECT', 'FOR UPDATE', 'INSERT'],
  'SHARE UPDATE EXCLUSIVE': ['SELECT', 'FOR UPDATE', 'INSERT'],
  SHARE: ['SELECT', 'FOR UPDATE', 'SHARE'],
  'SHARE ROW EXCLUSIVE': ['SELECT', 'FOR UPDATE'],
  EXCLUSIVE: ['SELECT'],
  'ACCESS EXCLUSIVE': [],
};
const statements = {
  SELECT: 'SELECT count(*) FROM u JOIN t USING (id)',
  'FOR UPDATE': 'SELECT v FROM t FOR UPDATE',
  INSERT: 'INSERT INTO t SELECT max(id) + 1, 0 FROM t',
  SHARE: 'LOCK TABLE t IN SHARE MODE',
};

const lock = (mode: string) => `LOCK TABLE t IN ${mode} MODE`;
const locked = done('LOCK TABLE');
const read = 'SELECT v FROM t';
const row = done('SELECT 1', { columns: ['v'], rows: [['0']] });

export function describeTableLocks(server: ServerOf): void {
  async function three(): Promise<[a: Session, b: Session, c: Session]> {
    const database = await server().createDatabase('d', schema);
    const a = database.session('A');
    const b = database.session('B');
    const c = database.session('C');
    for (const session of [a, b, c]) await session.begin();
    return [a, b, c];
  }

  describe('a locked table', () => {
    it('blocks exactly the statements that its mode excludes', async () => {
      const [a, b] = await three();
      const found: Record<string, string[]> = {};
      for (const mode of Object.keys(openTo)) {
        const open: string[] = [];
        for (const [name, statement] of Object.entries(statements)) {
          await a.execute(lock(mode));
          const { answer } = await b.execute(statement);
          if (answer.kind === 'done') open.push(name);
          else expect(answer).toEqual({ kind: 'blocked', by: ['A'] });
          await a.rollback();
          await b.rollback();
          await a.begin();
          await b.begin();
        }
        found[mode] = open;
      }
      expect(found).toEqual(openTo);
    });

    it('is read and written after its lock is released, in the order in which the sessions arrived', async () => {
      const [a, b, c] = await three();
      await c.rollback();
      expect(await a.execute('LOCK TABLE t')).toEqual(locked);
      // Both resume at once, so one may or may not see what the other writes.
      expect(await b.execute(`${read} WHERE id <> 2`)).toEqual(blocked('A'));
      expect(await c.execute('INSERT INTO t VALUES (2, 2)')).toEqual(blocked('A'));
      await a.execute('INSERT INTO t VALUES (3, 3)');
      expect(await a.commit()).toEqual(
        releasing(
          done('COMMIT', { changes: [inserted('t', '3', '3')] }),
          resumedWith(b, done('SELECT 2', { columns: ['v'], rows: [['0'], ['3']] })),
          resumedWith(c, done('INSERT 0 1', { changes: [inserted('t', '2', '2')] })),
        ),
      );
    });

    it('stays locked while its session continues, whichever sessions run meanwhile', async () => {
      const [a, b, c] = await three();
      await a.execute(lock('SHARE ROW EXCLUSIVE'));
      await a.execute('INSERT INTO t VALUES (2, 2)');
      expect(await b.execute('SELECT id FROM u')).toEqual(done('SELECT 0', { columns: ['id'] }));
      await a.execute('UPDATE t SET v = 1 WHERE id = 2');
      expect(await b.execute('INSERT INTO t VALUES (4, 4)')).toEqual(blocked('A'));
      expect(await c.execute(read)).toEqual(row);
      expect(await a.rollback()).toEqual(releasing(done('ROLLBACK'), resumedWith(b, done('INSERT 0 1'))));
    });
  });

  describe('a session that wants to lock a whole table', () => {
    it('waits for sessions that have only read it, and blocks later ones', async () => {
      const [a, b, c] = await three();
      await a.execute(read);
      expect(await b.execute('LOCK TABLE t')).toEqual(blocked('A'));
      expect(await c.execute(read)).toEqual(blocked('B'));
      expect(await a.commit()).toEqual(releasing(done('COMMIT'), resumedWith(b, locked)));
      expect(await b.commit()).toEqual(releasing(done('COMMIT'), resumedWith(c, row)));
    });

    it('does not block a session that it waits for', async () => {
      const [a, b] = await three();
      await a.execute(read);
      expect(await b.execute('LOCK TABLE t')).toEqual(blocked('A'));
      expect(await a.execute('INSERT INTO t VALUES (2, 2)')).toEqual(done('INSERT 0 1'));
      expect(await a.execute(read)).toEqual(done('SELECT 2', { columns: ['v'], rows: [['0'], ['2']] }));
    });

    it('waits for a session whose own statement waits for a row of it', async () => {
      const [a, b, c] = await three();
      await a.execute('UPDATE t SET v = 1');
      expect(await b.execute('DELETE FROM t WHERE id = 1')).toEqual(blocked('A'));
      expect(await c.execute(lock('SHARE'))).toEqual(blocked('A', 'B'));
      expect(await a.commit()).toMatchObject({ resumed: [{ answer: { result: { tag: 'DELETE 1' } } }] });
      expect(await b.rollback()).toEqual(releasing(done('ROLLBACK'), resumedWith(c, locked)));
    });

    it('deadlocks if two sessions share the table and both write', async () => {
      const [a, b] = await three();
      await a.execute(lock('SHARE'));
      await b.execute(lock('SHARE'));
      expect(await a.execute('INSERT INTO t VALUES (2, 2)')).toEqual(blocked('B'));
      expect(await b.execute('INSERT INTO t VALUES (3, 3)')).toEqual(
        releasing(failed('40P01'), resumedWith(a, done('INSERT 0 1'))),
      );
    });

    it('waits to truncate it, also outside a transaction', async () => {
      const [a, b] = await three();
      await b.rollback();
      await a.execute(read);
      expect(await b.execute('TRUNCATE t')).toEqual(blocked('A'));
      expect(await a.commit()).toEqual(
        releasing(done('COMMIT'), resumedWith(b, done('TRUNCATE TABLE', { changes: [truncated('t')] }))),
      );
    });

    it('fails with NOWAIT', async () => {
      const [a, b] = await three();
      await a.execute(read);
      expect(await b.execute('LOCK TABLE t NOWAIT')).toEqual(failed('55P03'));
    });
  });
}
