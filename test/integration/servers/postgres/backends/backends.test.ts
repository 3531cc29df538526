import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { limits } from '../../../../../src/common/base/limits.ts';
import { nodeHost } from '../../../../../src/common/platform/node/host.ts';
import {
  type DatabaseServer,
  EngineBroken,
  type Session,
  UnsupportedError,
} from '../../../../../src/servers/postgres/database.ts';
import { PgliteServer } from '../../../../../src/servers/postgres/pglite/pglite-server.ts';
import { blocked, done, failed, releasing, resumedWith } from '../../../../support/answers.ts';
import { openNewServer } from '../../../../support/server.ts';

const schema = 'CREATE TABLE t (id int PRIMARY KEY, n int)';
const value = (text: string) => done('SELECT 1', { columns: ['v'], rows: [[text]] });
const lock = (key: number) => `pg_advisory_xact_lock(${key})`;
const patient = { statementMilliseconds: 120_000, scenarioMilliseconds: 600_000 };

let server: PgliteServer;
beforeAll(() => {
  server = openNewServer({ limits: patient });
});
beforeEach(() => server.reset());
afterAll(() => server.close());

/** Returns a session that holds advisory lock 1, and an idle one. */
async function withHolder(on: DatabaseServer, definition = schema): Promise<[holder: Session, other: Session]> {
  const database = await on.createDatabase('d', definition);
  const holder = database.session('A');
  await holder.begin();
  await holder.execute(`SELECT ${lock(1)}`);
  return [holder, database.session('B')];
}

async function expectNextScenarioToRun(on: DatabaseServer): Promise<void> {
  await on.reset();
  const session = (await on.createDatabase('d', schema)).session('next');
  expect(await session.execute('SELECT 42 AS v')).toEqual(value('42'));
}

describe('a statement that waits', () => {
  it('can wait many times, and sees each commit', async () => {
    const database = await server.createDatabase(
      'd',
      `${schema}; CREATE FUNCTION counts() RETURNS text LANGUAGE plpgsql AS $$ DECLARE seen text := ''; BEGIN
         FOR key IN 1..5 LOOP PERFORM pg_advisory_xact_lock(key); seen := seen || (SELECT count(*) FROM t); END LOOP;
         RETURN seen;
       END $$`,
    );
    const holders = [1, 2, 3, 4, 5].map((key) => database.session(`H${key}`));
    for (const [index, holder] of holders.entries()) {
      await holder.begin();
      await holder.execute(`INSERT INTO t SELECT ${index}, 0 FROM ${lock(index + 1)}`);
    }
    const waiter = database.session('W');
    expect(await waiter.execute('SELECT counts() AS v')).toEqual(blocked('H1'));
    const resumed = [];
    for (const holder of holders) resumed.push((await holder.commit()).resumed);
    expect(resumed).toEqual([[], [], [], [], [resumedWith(waiter, value('12345'))]]);
  });

  it('can catch a lock timeout and go on', async () => {
    const [, waiter] = await withHolder(
      server,
      `CREATE FUNCTION attempt() RETURNS text LANGUAGE plpgsql AS $$ BEGIN
         PERFORM ${lock(1)}; RETURN 'locked';
       EXCEPTION WHEN lock_not_available THEN RETURN 'gave up'; END $$`,
    );
    await waiter.execute('SELECT attempt() AS v');
    expect(await waiter.cancel('55P03', 'timeout')).toEqual([resumedWith(waiter, value('gave up'))]);
  });

  it.each([
    ['pgcrypto', "left(encode(digest('a', 'sha256'), 'hex'), 6)", 'ca9781'],
    ['pg_trgm', "similarity('word', 'words')::numeric(3, 2)", '0.57'],
    ['hstore', "hstore('a', 'b') -> 'a'", 'b'],
    ['citext', `'Я' < 'a' COLLATE "und-x-icu"`, 'false'],
  ])('keeps what it loaded before the wait, with %s: %s', { tags: 'slow' }, async (extension, expression, text) => {
    const [holder, waiter] = await withHolder(server, `CREATE EXTENSION ${extension}`);
    const twice = `SELECT concat((${expression})::text, ${lock(1)}, ' ', (${expression})::text) AS v`;
    expect(await waiter.execute(twice)).toEqual(blocked('A'));
    const expected = value(`${text} ${text}`);
    expect(await holder.execute(twice)).toEqual(expected);
    expect(await holder.commit()).toEqual(releasing(done('COMMIT'), resumedWith(waiter, expected)));
  });

  it('keeps 100 MB of its own memory', { tags: 'slow' }, async () => {
    const [holder, waiter] = await withHolder(server);
    const large = (letter: string) => `WITH big AS MATERIALIZED (
        SELECT array_agg(repeat('${letter}', 1000000)) AS texts FROM generate_series(1, 100))
      SELECT concat(${lock(1)}, cardinality(texts), right(texts[100], 1)) AS v FROM big`;
    expect(await waiter.execute(large('w'))).toEqual(blocked('A'));
    expect(await holder.execute(large('h'))).toEqual(value('100h'));
    expect(await holder.commit()).toEqual(releasing(done('COMMIT'), resumedWith(waiter, value('100w'))));
  });

  it('breaks the engine if its replay diverges, and the next scenario runs', { tags: 'slow' }, async () => {
    const faulty = new PgliteServer({ host: nodeHost, worker: new URL('diverging-worker.mjs', import.meta.url) });
    onTestFinished(() => faulty.close());
    const [holder, waiter] = await withHolder(faulty);
    await waiter.execute(`SELECT ${lock(1)}`);
    const error = await holder.commit().catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(EngineBroken);
    expect(String(error)).toContain('a replay diverged: it calls WaitLatch');
    await expectNextScenarioToRun(faulty);
  });

  it('breaks the engine if waits were not allowed, and the next scenario runs', { tags: 'slow' }, async () => {
    const [, waiter] = await withHolder(server);
    server.allowWaits(false);
    await expect(waiter.execute(`SELECT ${lock(1)}`)).rejects.toEqual(
      Object.assign(new EngineBroken('a statement cannot wait for a lock: it has no checkpoint'), {
        statement: `SELECT ${lock(1)}`,
      }),
    );
    await expectNextScenarioToRun(server);
  });
});

describe('the lock tables', () => {
  it('grow to 90,000 locks, and fail with 53200 when they are full', async () => {
    const own = openNewServer({ limits: patient });
    onTestFinished(() => own.close());
    const [holder, other] = await withHolder(own);
    const takeLocks = (count: number) =>
      `SELECT count(pg_advisory_xact_lock(-n)) AS v FROM generate_series(1, ${count}) n`;
    expect(await other.execute(takeLocks(200_000))).toEqual(failed('53200'));
    expect(await holder.execute(takeLocks(90_000))).toEqual(value('90000'));
    expect(await other.execute(`SELECT ${lock(-90_000)}`)).toEqual(blocked('A'));
  });
});

describe('a statement that exhausts the heap', { tags: 'slow' }, () => {
  it('fails with 53200, and other sessions keep their work', async () => {
    server.setLimits({ ...patient, residentBytes: 2 ** 33 });
    onTestFinished(() => server.setLimits(patient));
    const [holder, greedy] = await withHolder(server);
    await holder.execute('INSERT INTO t VALUES (1, 7)');
    const statement = "SELECT array_agg(repeat(repeat('x', 1000), 100000) || n) FROM generate_series(1, 100) n";
    expect(await greedy.execute(statement)).toEqual(failed('53200'));
    await holder.commit();
    expect(await greedy.execute('SELECT n AS v FROM t')).toEqual(value('7'));
  });
});

describe('many sessions', { tags: 'slow' }, () => {
  const numbers = (count: number) => Array.from({ length: count }, (_, index) => index);

  it('can each have an open transaction, up to a limit, and the next scenario runs', async () => {
    const database = await server.createDatabase('d', schema);
    const sessions = numbers(limits.backends).map((number) => database.session(`S${number}`));
    for (const [number, session] of sessions.entries()) {
      await session.begin();
      await session.execute(`INSERT INTO t VALUES (${number}, 0)`);
    }
    await expect(database.session('late').begin()).rejects.toEqual(new UnsupportedError('too-many', ['late']));
    for (const session of sessions) await session.commit();
    expect((await database.tables())[0]?.rows).toEqual(numbers(limits.backends).map((id) => [String(id), '0']));
    await expectNextScenarioToRun(server);
  });

  it('of drivers keep their settings, even beyond that limit', async () => {
    const database = await server.createDatabase('d', schema);
    const names = numbers(limits.backends + 10).map((number) => `app ${number}`);
    const sessions = names.map((name) => database.driverSession(name));
    for (const session of sessions) await session.execute(`SET application_name = '${session.name}'`);
    const shown = [];
    for (const session of sessions) shown.push(await session.execute('SHOW application_name'));
    expect(shown).toMatchObject(names.map((name) => ({ answer: { result: { rows: [[name]] } } })));
  });

  it('get the same pids in every scenario', async () => {
    const readPids = async () => {
      await server.reset();
      const database = await server.createDatabase('d', schema);
      return Promise.all(['A', 'B'].map((name) => database.session(name).execute('SELECT pg_backend_pid() AS v')));
    };
    expect([await readPids(), await readPids()]).toEqual(Array(2).fill([value('42'), value('43')]));
  });
});
