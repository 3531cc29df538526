import { expect, it } from 'vitest';
import { type Session, UnsupportedError } from '../../../../src/servers/postgres/database.ts';
import { blocked, done, failed, inserted, releasing, resumedWith, updated } from '../../../support/answers.ts';
import type { ServerOf } from './suite.ts';

const schema = `
CREATE TABLE t(id int PRIMARY KEY, v int);
INSERT INTO t VALUES (1, 0), (2, 0);
CREATE TABLE other(id int PRIMARY KEY)`;

export function describeIsolation(server: ServerOf): void {
  async function two(level: string): Promise<[Session, Session]> {
    const database = await server().createDatabase('d', schema);
    const a = database.session('A');
    const b = database.session('B');
    for (const session of [a, b]) {
      expect(await session.execute(`BEGIN ISOLATION LEVEL ${level}`)).toEqual(done('BEGIN'));
      expect(await session.uncommitted()).toEqual([]);
    }
    return [a, b];
  }

  const value = (v: string) => done('SELECT 1', { columns: ['v'], rows: [[v]] });

  it('a repeatable read takes its snapshot at its own first query, not at a query of the engine', async () => {
    const [a, b] = await two('REPEATABLE READ');
    await a.execute('UPDATE t SET v = 1 WHERE id = 1');
    expect(await a.commit()).toEqual(done('COMMIT', { changes: [updated('t', ['1', '0'], ['1', '1'])] }));
    // Reading its uncommitted rows did not count as its first query.
    expect(await b.execute('SELECT v FROM t WHERE id = 1')).toEqual(value('1'));
    await a.execute('UPDATE t SET v = 2 WHERE id = 1');
    expect(await b.execute('SELECT v FROM t WHERE id = 1')).toEqual(value('1'));
    await b.execute('INSERT INTO other VALUES (1)');
    expect(await b.uncommitted()).toEqual([inserted('other', '1')]);
    expect(await b.execute('SELECT v FROM t WHERE id = 1')).toEqual(value('1'));
    expect(await b.commit()).toEqual(done('COMMIT', { changes: [inserted('other', '1')] }));
  });

  it('a repeatable read that waited fails with 40001 if the row has changed, and succeeds otherwise', async () => {
    for (const [end, answer] of [
      ['commit', { ...failed('40001'), transaction: 'aborted' }],
      ['rollback', { ...done('UPDATE 1'), transaction: 'open' }],
    ] as const) {
      const [a, b] = await two('REPEATABLE READ');
      await a.execute('UPDATE t SET v = 1 WHERE id = 1');
      expect(await b.execute('UPDATE t SET v = 2 WHERE id = 1')).toEqual(blocked('A'));
      expect((await a[end]()).resumed).toEqual([resumedWith(b, answer)]);
      await server().reset();
    }
  });

  it('a serializable transaction that fits no serial order fails with 40001', async () => {
    const [a, b] = await two('SERIALIZABLE');
    expect(await a.execute('SELECT v FROM t WHERE id = 1')).toEqual(value('0'));
    expect(await b.execute('SELECT v FROM t WHERE id = 2')).toEqual(value('0'));
    await a.execute('UPDATE t SET v = 1 WHERE id = 2');
    await b.execute('UPDATE t SET v = 1 WHERE id = 1');
    expect((await a.commit()).answer).toEqual(done('COMMIT').answer);
    expect(await b.commit()).toEqual(failed('40001'));
  });

  it('capturing changes does not make serializable transactions fail', async () => {
    const [a, b] = await two('SERIALIZABLE');
    for (const [session, id] of [
      [a, '1'],
      [b, '2'],
    ] as const) {
      await session.execute('INSERT INTO other VALUES ($1)', [id]);
      expect(await session.uncommitted()).toEqual([inserted('other', id)]);
    }
    expect(await a.commit()).toEqual(done('COMMIT', { changes: [inserted('other', '1')] }));
    expect(await b.commit()).toEqual(done('COMMIT', { changes: [inserted('other', '2')] }));
  });

  it('a transaction that waits for a safe snapshot is blocked by the sessions that could make it unsafe', async () => {
    const database = await server().createDatabase('d', schema);
    const a = database.session('A');
    const b = database.session('B');
    await a.execute('BEGIN ISOLATION LEVEL SERIALIZABLE');
    await a.execute('UPDATE t SET v = 1 WHERE id = 1');
    await b.execute('BEGIN ISOLATION LEVEL SERIALIZABLE READ ONLY DEFERRABLE');
    expect(await b.execute('SELECT v FROM t WHERE id = 1')).toEqual(blocked('A'));
    expect(await a.commit()).toEqual(
      releasing(done('COMMIT', { changes: [updated('t', ['1', '0'], ['1', '1'])] }), resumedWith(b, value('0'))),
    );
  });

  it('it is blocked even if PostgreSQL still tracks an earlier transaction of its session', async () => {
    const database = await server().createDatabase('d', schema);
    const a = database.session('A');
    const b = database.session('B');
    for (const session of [b, a]) {
      await session.execute('BEGIN ISOLATION LEVEL SERIALIZABLE');
      await session.execute('SELECT v FROM t WHERE id = 1');
    }
    await b.commit();
    await b.execute('BEGIN ISOLATION LEVEL SERIALIZABLE READ ONLY DEFERRABLE');
    expect(await b.execute('SELECT v FROM t WHERE id = 1')).toEqual(blocked('A'));
    expect(await a.commit()).toEqual(releasing(done('COMMIT'), resumedWith(b, value('0'))));
  });

  it('tables cannot be read while a session holds an exclusive lock on one, and the error names the session', async () => {
    const database = await server().createDatabase('d', schema);
    const a = database.session('A');
    const b = database.session('B');
    await b.begin();
    await b.execute('SELECT 1 FROM t');
    await a.begin();
    await a.execute('TRUNCATE other');
    await expect(database.tables()).rejects.toEqual(new UnsupportedError('locked-table', ['A']));
    await a.rollback();
    expect((await database.tables()).map(({ table }) => table)).toEqual(['t', 'other']);
  });
}
