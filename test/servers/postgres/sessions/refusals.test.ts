import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { EngineRefusal, Session } from '../../../../src/servers/postgres/database.js';
import type { PgliteServer } from '../../../../src/servers/postgres/pglite/pglite-server.js';
import { done, failed, inserted } from '../../../support/answers.js';
import { openServer } from '../../../support/server.js';

const schema = `
CREATE TABLE t(id int PRIMARY KEY, v int);
INSERT INTO t VALUES (1, 0), (2, 0), (3, 0);
CREATE TABLE keyless(v int);
INSERT INTO keyless VALUES (1);
CREATE TABLE stamped(id int PRIMARY KEY, xid xid8 DEFAULT pg_current_xact_id())`;

let server: PgliteServer;
beforeAll(() => {
  server = openServer();
});
afterEach(() => server.reset());
afterAll(() => server.close());

async function three(definition = schema): Promise<[a: Session, b: Session, c: Session]> {
  const database = await server.createDatabase('d', definition);
  return [database.session('A'), database.session('B'), database.session('C')];
}

/** Returns why the engine rejects `asked`, and the sessions named in the error. */
function refusalOf(asked: Promise<unknown>): Promise<unknown> {
  return asked.then(
    (answer) => answer,
    ({ name, reason, sessions }: EngineRefusal) => (name === 'EngineRefusal' ? [reason, ...sessions] : name),
  );
}

describe('while a transaction is open, the embedded engine rejects', () => {
  it.each(['REPEATABLE READ', 'SERIALIZABLE'])(
    "another session's statement if the transaction is %s",
    async (level) => {
      const [a, b] = await three();
      await a.execute(`BEGIN ISOLATION LEVEL ${level}`);
      await a.execute('SELECT * FROM t');
      expect(await refusalOf(b.execute('SELECT 1'))).toEqual(['isolation', 'B', 'A']);
      expect(await a.commit()).toEqual(done('COMMIT'));
    },
  );

  it("another session's statement if the transaction has deferred work", async () => {
    const [a, b] = await three('CREATE TABLE t(v int UNIQUE DEFERRABLE INITIALLY DEFERRED)');
    await a.begin();
    await a.execute('INSERT INTO t VALUES (1), (1)');
    expect(await refusalOf(b.execute('SELECT 1'))).toEqual(['deferred', 'B', 'A']);
    expect(await a.commit()).toEqual(failed('23505', 't_v_key'));
  });

  it.each([
    ["the server's view of its sessions", 'SELECT * FROM pg_locks', 'views'],
    ["the server's view of its sessions", 'SELECT * FROM pg_stat_activity', 'views'],
  ])('%s: %s', async (_what, statement, reason) => {
    const [a, b] = await three();
    await a.begin();
    await a.execute('SELECT * FROM t');
    expect(await refusalOf(b.execute(statement))).toEqual([reason, 'B', 'A']);
    expect(await b.execute('SELECT count(*) FROM t')).toEqual(done('SELECT 1', { columns: ['count'], rows: [['3']] }));
  });

  it('a sixteenth transaction that holds locks', async () => {
    const database = await server.createDatabase('d', 'CREATE TABLE t(id int)');
    const sessions = Array.from({ length: 17 }, (_, index) => database.session(`S${index + 1}`));
    const asked = [];
    for (const session of sessions) {
      await session.begin().catch(() => {});
      asked.push(await refusalOf(session.execute('INSERT INTO t VALUES (1)')));
    }
    expect(asked.slice(0, 16)).toEqual(Array(16).fill({ ...done('INSERT 0 1'), transaction: 'open' }));
    expect(asked[16]).toEqual(['too-many', 'S16']);
  });
});

describe('after another session has run, a transaction can only end', () => {
  it.each([
    ['its id has been seen', 'SELECT pg_current_xact_id() IS NOT NULL, pg_current_xact_id()'],
    ['its id is stored', 'INSERT INTO stamped VALUES (1)'],
    ['it has a cursor', 'DECLARE c CURSOR FOR SELECT * FROM t'],
    ['it has truncated a table', 'TRUNCATE keyless'],
    ['it has locked a table after a savepoint', 'SAVEPOINT s', 'LOCK TABLE keyless'],
  ])('if %s', async (_why, ...statements) => {
    const [a, b] = await three();
    await a.begin();
    await a.execute('INSERT INTO t VALUES (4, 4)');
    for (const statement of statements) expect((await a.execute(statement)).answer.kind).toEqual('done');
    await b.execute('SELECT 1');
    expect(await refusalOf(a.execute('SELECT 1'))).toEqual(['comes-back', 'A']);
    expect((await a.commit()).changes).toContainEqual(inserted('t', '4', '4'));
  });

  it('if a statement has seen which transactions are open', async () => {
    const [a, b] = await three();
    await a.begin();
    await a.execute('INSERT INTO t VALUES (4, 4)');
    await b.execute('SELECT pg_current_snapshot()');
    expect(await refusalOf(a.execute('SELECT 1'))).toEqual(['comes-back', 'A']);
    expect(await a.rollback()).toEqual(done('ROLLBACK'));
  });

  it('if it has taken an advisory lock after a savepoint', async () => {
    const [a, b] = await three();
    await a.begin();
    await a.execute('SAVEPOINT s');
    await a.execute('SELECT pg_advisory_xact_lock(1)');
    await b.execute('SELECT 1');
    expect(await refusalOf(a.execute('ROLLBACK TO s'))).toEqual(['comes-back', 'A']);
  });
});

describe('a wait that could end differently on a server is rejected, with the reason', () => {
  it.each([
    [
      'UPDATE t SET v = 2 WHERE id = 1',
      'UPDATE t SET v = (SELECT v FROM keyless FOR UPDATE SKIP LOCKED)',
      'clause',
      'SKIP LOCKED',
    ],
    [
      'UPDATE t SET v = 2 WHERE id = 1',
      "DO $$ BEGIN SET LOCAL lock_timeout = '1s'; DELETE FROM t; END $$",
      'clause',
      'lock_timeout',
    ],
    [
      'INSERT INTO stamped VALUES (1)',
      'INSERT INTO stamped VALUES (1, pg_current_xact_id())',
      'function',
      'pg_current_xact_id',
    ],
    [
      'SELECT pg_advisory_xact_lock(1)',
      'SELECT pg_try_advisory_xact_lock(1), pg_advisory_xact_lock(1)',
      'function',
      'pg_try_advisory_xact_lock',
    ],
  ])('%s | %s', async (holds, waits, kind, words) => {
    const [a, b] = await three();
    await a.begin();
    expect((await a.execute(holds)).answer.kind).toEqual('done');
    const refusal = await b.execute(waits).catch((error: EngineRefusal) => error);
    expect(refusal).toMatchObject({ reason: 'waits', sessions: ['B', 'A'], obstacle: { kind, words } });
    expect((await a.commit()).answer).toEqual(done('COMMIT').answer);
    expect((await b.execute(waits)).answer.kind).not.toEqual('blocked');
  });

  it('for a shared advisory lock that another session waits to take exclusively', async () => {
    const [a, b, c] = await three();
    await a.begin();
    await a.execute('SELECT pg_advisory_xact_lock_shared(1)');
    await b.execute('SELECT pg_advisory_xact_lock(1)');
    expect(await refusalOf(c.execute('SELECT pg_advisory_xact_lock_shared(1)'))).toEqual(['waits', 'C', 'B']);
  });

  it.each([
    ['INSERT INTO s(v) SELECT unnest(ARRAY[1, 2]) ON CONFLICT DO NOTHING', 'DELETE FROM s WHERE v = 1', 'conflict'],
    [
      `DO $$ BEGIN BEGIN INSERT INTO s(v) VALUES (1); EXCEPTION WHEN OTHERS THEN END;
       INSERT INTO s(v) VALUES (2); END $$`,
      'DELETE FROM s WHERE v = 1',
      'conflict',
    ],
    ['INSERT INTO s(v) VALUES (2), (3) ON CONFLICT DO NOTHING', 'INSERT INTO s(v) VALUES (4)', 'sequence'],
  ])('%s, if another session runs %s', async (waits, meanwhile, kind) => {
    const [a, b, c] = await three('CREATE TABLE s(id serial, v int UNIQUE); INSERT INTO s(v) VALUES (1)');
    await a.begin();
    await a.execute('INSERT INTO s(v) VALUES (2)');
    expect((await b.execute(waits)).answer).toEqual({ kind: 'blocked', by: ['A'] });
    await c.execute(meanwhile);
    await expect(a.commit()).rejects.toMatchObject({ reason: 'waits', sessions: ['B'], obstacle: { kind } });
  });

  it('for a deadlock that an EXCEPTION clause could catch', async () => {
    const [a, b] = await three('CREATE TABLE t(id int PRIMARY KEY); INSERT INTO t VALUES (1), (2)');
    await a.begin();
    await b.begin();
    await a.execute('DELETE FROM t WHERE id = 1');
    await b.execute('DELETE FROM t WHERE id = 2');
    await a.execute('DELETE FROM t');
    const caught = b.execute('DO $$ BEGIN DELETE FROM t; EXCEPTION WHEN OTHERS THEN END $$');
    await expect(caught).rejects.toMatchObject({ sessions: ['B', 'A'], obstacle: { kind: 'exception' } });
  });

  it('in a block that has already committed', async () => {
    const [a, b] = await three();
    await a.begin();
    await a.execute('DELETE FROM t');
    expect(await refusalOf(b.execute('DO $$ BEGIN COMMIT; DELETE FROM t; END $$'))).toEqual(['waits', 'B', 'A']);
  });
});
