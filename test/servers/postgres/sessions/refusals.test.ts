import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { EngineRefusal, Session } from '../../../../src/servers/postgres/database.js';
import type { PgliteServer } from '../../../../src/servers/postgres/pglite/pglite-server.js';
import { done, failed, inserted } from '../../../support/answers.js';
import { openServer } from '../../../support/server.js';

const schema = `
CREATE TABLE t(id int PRIMARY KEY, v int);
INSERT INTO t VALUES (1, 0), (2, 0), (3, 0);
CREATE VIEW seen AS SELECT * FROM t;
CREATE TABLE two(a int UNIQUE, b int UNIQUE);
CREATE TABLE keyless(v int);
INSERT INTO keyless VALUES (1);
CREATE TABLE watched(id int PRIMARY KEY);
CREATE FUNCTION watch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
CREATE TRIGGER watch BEFORE INSERT ON watched FOR EACH ROW EXECUTE FUNCTION watch();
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
    ['UPDATE t SET v = 2 WHERE id = 2', 'UPDATE t SET v = 1', 'rows', 't'],
    ['UPDATE t SET v = 2 WHERE id = 1', 'UPDATE t SET v = (SELECT t.v) WHERE id = 1', 'query', 'SELECT'],
    [
      'UPDATE t SET v = 2 WHERE id = 1',
      'UPDATE t SET v = 3 WHERE id = (SELECT id FROM t ORDER BY id LIMIT 1 FOR UPDATE)',
      ...['query', 'SELECT'],
    ],
    ['UPDATE t SET v = 2 WHERE id = 1', 'DO $$ BEGIN UPDATE t SET v = 3 WHERE id = 1; END $$', ...['statement', 'DO']],
    ['UPDATE t SET v = 2 WHERE id = 1', 'UPDATE t SET v = 3 FROM keyless k WHERE id = k.v', 'clause', 'FROM'],
    [
      'UPDATE t SET v = 2 WHERE id = 1',
      'MERGE INTO t USING keyless k ON id = k.v WHEN MATCHED THEN DELETE',
      ...['statement', 'MERGE'],
    ],
    [
      'UPDATE t SET v = 2 WHERE id = 1',
      'UPDATE t SET v = width_bucket(1, 0, 2, 2) WHERE id = 1',
      'function',
      'width_bucket',
    ],
    [
      'UPDATE t SET v = 2 WHERE id = 1',
      'WITH k AS (SELECT 1 AS id) UPDATE t SET v = 3 FROM k WHERE t.id = k.id',
      ...['clause', 'WITH'],
    ],
    ['UPDATE t SET v = 2 WHERE id = 1', 'SELECT * FROM seen FOR UPDATE', 'view', 'seen'],
    ['UPDATE t SET v = 2 WHERE id = 1', 'SELECT * FROM t OFFSET 1 FOR UPDATE', 'range', 'OFFSET'],
    ['UPDATE t SET v = 2 WHERE id = 1', 'SELECT * FROM t JOIN keyless ON true FOR UPDATE', 'clause', 'JOIN'],
    ['UPDATE t SET v = 2 WHERE id = 2', 'UPDATE t SET v = (SELECT 1)', 'rows', 't'],
    ['INSERT INTO two VALUES (1, 1)', 'INSERT INTO two VALUES (2, 1)', 'no-key', 'two'],
    ['UPDATE keyless SET v = 2', 'UPDATE keyless SET v = 3', 'no-key', 'keyless'],
    ['INSERT INTO watched VALUES (1)', 'INSERT INTO watched VALUES (1)', 'table', 'watched'],
    ['INSERT INTO t VALUES (4, 4)', 'UPDATE t SET id = 4 WHERE id = 1', 'key-column', 'id'],
    ['UPDATE t SET v = 2 WHERE id = 1', 'UPDATE t SET id = 1 WHERE id = 1', 'key-column', 'id'],
    ['TRUNCATE keyless', 'DO $$ BEGIN PERFORM * FROM keyless; END $$', 'statement', 'DO'],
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

  it('for a row whose key another session writes again', async () => {
    const [a, b] = await three('CREATE TABLE p(id int PRIMARY KEY, v int); CREATE TABLE c(id int REFERENCES p)');
    await a.execute('INSERT INTO p VALUES (1, 1), (2, 2)');
    await a.begin();
    await a.execute('DELETE FROM p WHERE id = 1');
    const waits = await b.execute('INSERT INTO c VALUES (1)');
    expect(waits.answer).toEqual({ kind: 'blocked', by: ['A'] });
    await a.execute('UPDATE p SET v = 3 WHERE id = 2');
    await a.execute('INSERT INTO p VALUES (1, 2)');
    expect(await refusalOf(a.commit())).toEqual(['waits', 'B']);
  });
});
