import { describe, expect, it } from 'vitest';
import type { Session } from '../../../../src/servers/postgres/database.ts';
import { blocked, done, failed, inserted, releasing, resumedWith } from '../../../support/answers.ts';
import type { ServerOf } from './suite.ts';

const schema = `
CREATE TABLE t(id int PRIMARY KEY, v int);
INSERT INTO t VALUES (1, 0), (2, 0);
CREATE TABLE log(id serial, note text);
CREATE FUNCTION last_note() RETURNS bigint LANGUAGE sql AS $$ SELECT currval('log_id_seq') $$`;

const selected = (column: string, value: string | null) => done('SELECT 1', { columns: [column], rows: [[value]] });
const locked = selected('pg_advisory_lock', '');

export function describeSessionState(server: ServerOf): void {
  async function three(): Promise<[Session, Session, Session]> {
    const database = await server().createDatabase('d', schema);
    return [database.session('A'), database.session('B'), database.session('C')];
  }

  describe('a session lock', () => {
    it('outlives a rollback, and ends with its session', async () => {
      const [a, b] = await three();
      await a.begin();
      await a.execute('SELECT pg_advisory_lock(1)');
      await a.rollback();
      expect(await b.execute('SELECT pg_advisory_lock(1)')).toEqual(blocked('A'));
      expect(await a.close()).toEqual([resumedWith(b, locked)]);
    });

    it('is released if its session closes while it waits', async () => {
      const [a, b, c] = await three();
      await a.execute('SELECT pg_advisory_lock(1)');
      await b.execute('SELECT pg_advisory_lock(2)');
      expect(await b.execute('SELECT pg_advisory_lock(1)')).toEqual(blocked('A'));
      expect(await c.execute('SELECT pg_advisory_lock(2)')).toEqual(blocked('B'));
      expect(await b.close()).toEqual([resumedWith(c, locked)]);
    });

    it('shows in pg_locks', async () => {
      const [a, b] = await three();
      await a.execute('SELECT pg_advisory_lock(62)');
      const count = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND objid = 62";
      expect(await b.execute(count)).toEqual(selected('count', '1'));
    });
  });

  it('a cursor keeps its snapshot while other sessions run', async () => {
    const [a, b] = await three();
    await a.execute('DECLARE held CURSOR WITH HOLD FOR SELECT v FROM t ORDER BY id');
    await a.begin();
    await a.execute('DECLARE plain CURSOR FOR SELECT v FROM t ORDER BY id');
    await b.execute('UPDATE t SET v = 1');
    const old = done('FETCH 2', { columns: ['v'], rows: [['0'], ['0']] });
    expect([await a.execute('FETCH ALL held'), await a.execute('FETCH ALL plain')]).toEqual([old, old]);
    expect(await b.execute('FETCH held')).toEqual(failed('34000'));
  });

  it('each session has its own prepared statements and sequence values', async () => {
    const [a, b, c] = await three();
    await a.execute("PREPARE note AS INSERT INTO log(note) VALUES ('a')");
    await b.execute("PREPARE note AS INSERT INTO log(note) VALUES ('b')");
    expect((await a.execute('EXECUTE note')).changes).toEqual([inserted('log', '1', 'a')]);
    expect((await b.execute('EXECUTE note')).changes).toEqual([inserted('log', '2', 'b')]);
    expect(await a.execute('SELECT last_note()')).toEqual(selected('last_note', '1'));
    expect(await b.execute('SELECT lastval()')).toEqual(selected('lastval', '2'));
    expect(await c.execute('SELECT last_note()')).toEqual(failed('55000'));
  });

  it('a new session has nothing of a closed one', async () => {
    const [a, b, c] = await three();
    await a.execute("INSERT INTO log(note) VALUES ('a')");
    await a.execute('DECLARE held CURSOR WITH HOLD FOR SELECT 1');
    await a.close();
    expect([await b.execute('SELECT lastval()'), await b.execute('FETCH held')]).toEqual([
      failed('55000'),
      failed('34000'),
    ]);
    await b.execute("SELECT set_config('app.tenant', 'b', true)");
    await b.close();
    expect(await c.execute("SELECT current_setting('app.tenant', true) AS tenant")).toEqual(selected('tenant', null));
  });

  describe('a block that waits', () => {
    it('reports what it committed before the wait', async () => {
      const [a, b] = await three();
      await a.begin();
      await a.execute('UPDATE t SET v = v WHERE id = 1');
      const block = "DO $$ BEGIN INSERT INTO log(note) VALUES ('b'); COMMIT; PERFORM FROM t FOR UPDATE; END $$";
      expect(await b.execute(block)).toEqual(blocked('A'));
      expect(await a.rollback()).toEqual(
        releasing(done('ROLLBACK'), resumedWith(b, done('DO', { changes: [inserted('log', '1', 'b')] }))),
      );
    });

    it('can catch a deadlock', async () => {
      const [a, b] = await three();
      await a.begin();
      await b.begin();
      await a.execute('DELETE FROM t WHERE id = 1');
      await b.execute('DELETE FROM t WHERE id = 2');
      await a.execute('DELETE FROM t');
      expect(await b.execute('DO $$ BEGIN DELETE FROM t; EXCEPTION WHEN deadlock_detected THEN END $$')).toEqual(
        done('DO'),
      );
    });

    it('cannot catch the end of its session', async () => {
      const [a, b, c] = await three();
      await a.execute('SELECT pg_advisory_lock(1)');
      const block = `DO $$ BEGIN PERFORM pg_advisory_lock(1);
        EXCEPTION WHEN query_canceled THEN INSERT INTO log(note) VALUES ('b'); END $$`;
      expect(await b.execute(block)).toEqual(blocked('A'));
      await b.close();
      expect(await c.execute('SELECT count(*) FROM log')).toEqual(selected('count', '0'));
    });
  });
}
