import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import { nodeHost } from '../../../../../src/common/platform/node/host.ts';
import { type Database, LimitExceeded, type Session } from '../../../../../src/servers/postgres/database.ts';
import { openPostgres } from '../../../../../src/servers/postgres/server/open-postgres.ts';
import type { PostgresServer } from '../../../../../src/servers/postgres/server/postgres-server.ts';
import type { EngineLimits } from '../../../../../src/servers/postgres/watchdog.ts';
import { blocked, done, inserted } from '../../../../support/answers.ts';
import { type EmbeddedServer, sharedServer } from '../../../../support/embedded-server.ts';

const answer42 = done('SELECT 1', { columns: ['answer'], rows: [['42']] });

let embedded: EmbeddedServer;
beforeAll(async () => {
  embedded = await sharedServer();
});

/** How far the host's clocks are ahead of the real ones, so that no test waits for a limit. */
let ahead = 0;
const host = {
  ...nodeHost,
  milliseconds: () => nodeHost.milliseconds() + ahead,
  cpuMilliseconds: () => nodeHost.cpuMilliseconds() + ahead,
};

/** Sends a request, and advances the clock before its reply can arrive. */
async function late<T>(milliseconds: number, send: () => Promise<T>): Promise<T> {
  const answer = send();
  // A statement's timer starts when the earlier statements finish.
  await new Promise((resolve) => setImmediate(resolve));
  ahead += milliseconds;
  return answer;
}

let server: PostgresServer;
afterEach(() => server.close());

async function sessionWith(limits: Partial<EngineLimits>): Promise<[Session, Database]> {
  server = await openPostgres(embedded.url, { host, limits });
  const database = await server.createDatabase('d', 'CREATE TABLE t(id int PRIMARY KEY)');
  return [database.session('S'), database];
}

/** The limit that `promise` exceeds. */
async function limitOf(promise: Promise<unknown>): Promise<unknown> {
  const error = await promise.catch((reason: unknown) => reason);
  return error instanceof LimitExceeded ? [error.limit, error.value, error.unit] : error;
}

/** The number of server processes that work for a run. */
async function working(): Promise<number> {
  const [[count] = []] = await embedded.ask(
    "SELECT count(*) FROM pg_stat_activity WHERE application_name ~ '^inbox_sim_[0-9a-f]+ '",
  );
  return Number(count);
}

describe('a statement that takes too long', () => {
  test.each([
    'DO $$ BEGIN LOOP END LOOP; END $$',
    'SELECT pg_sleep(60)',
    'SELECT count(*) FROM generate_series(1, 1e11)',
  ])('is ended on the server, and a reset makes the engine usable again: %s', async (statement) => {
    const [session] = await sessionWith({ statementMilliseconds: 300 });
    expect(await late(301, () => limitOf(session.execute(statement)))).toEqual(['statement-time', 300, 'ms']);
    expect(await limitOf(session.execute('SELECT 1'))).toEqual(['statement-time', 300, 'ms']);
    await expect.poll(working).toBe(0);
    await server.reset();
    const again = (await server.createDatabase('d', '')).session('S');
    expect(await again.execute('SELECT 42 AS answer')).toEqual(answer42);
  });

  test('because a session outside the run holds a lock exceeds the limit, and does not count as blocked', async () => {
    const [session] = await sessionWith({ statementMilliseconds: 300 });
    const other = await openPostgres(embedded.url, { host: nodeHost });
    const holder = (await other.createDatabase('d', '')).session('holder');
    await holder.begin();
    await holder.execute('SELECT pg_advisory_xact_lock(900)');
    const waits = late(301, () => limitOf(session.execute('SELECT pg_advisory_xact_lock(900)')));
    expect(await waits).toEqual(['statement-time', 300, 'ms']);
    await other.close();
  });

  test('does not include waiting for another session of the run, however long the wait', async () => {
    const [holder, database] = await sessionWith({ statementMilliseconds: 300, scenarioMilliseconds: 2000 });
    const waiter = database.session('waiter');
    await holder.begin();
    await holder.execute('INSERT INTO t VALUES (1)');
    expect(await waiter.execute('INSERT INTO t VALUES (1)')).toEqual(blocked('S'));
    ahead += 3000;
    const { resumed } = await holder.rollback();
    expect(resumed.map(({ changes }) => changes)).toEqual([[inserted('t', '1')]]);
  });

  test('may be one of many that together exceed the limit of the scenario', async () => {
    const [session] = await sessionWith({ scenarioMilliseconds: 400 });
    for (let round = 0; round < 3; round++) await late(100, () => session.execute('SELECT 1'));
    const last = late(101, () => limitOf(session.execute('SELECT pg_sleep(60)')));
    expect(await last).toEqual(['scenario-time', 400, 'ms']);
  });
});

describe('a reply', () => {
  test('of too many rows or bytes is rejected, but the statement has taken effect and the session continues', async () => {
    const [session] = await sessionWith({ rowsPerAnswer: 3, answerBytes: 1_000_000 });
    await session.begin();
    const many = session.execute('INSERT INTO t SELECT generate_series(1, 4) RETURNING id');
    expect(await limitOf(many)).toEqual(['answer-rows', 3, 'rows']);
    const large = session.execute("SELECT repeat('x', 400000) FROM generate_series(1, 3)");
    expect(await limitOf(large)).toEqual(['answer-bytes', 1_000_000, 'bytes']);
    expect(await session.execute('SELECT 42 AS answer')).toEqual(answer42);
    expect((await session.commit()).changes.length).toBe(4);
  });

  test('of one large text is discarded unread', { tags: 'slow' }, async () => {
    const [session] = await sessionWith({});
    const bytes = 16 * 1024 * 1024;
    expect(await limitOf(session.execute("SELECT repeat('x', 60000000)"))).toEqual(['answer-bytes', bytes, 'bytes']);
    expect(await session.execute('SELECT 42 AS answer')).toEqual(answer42);
  });

  test('to COPY has no rows, and COPY gets no data', async () => {
    const [session] = await sessionWith({});
    await session.execute('INSERT INTO t VALUES (1), (2)');
    expect(await session.execute('COPY t TO STDOUT')).toEqual(done('COPY 2'));
    const { answer } = await session.execute('COPY t FROM STDIN');
    expect(answer).toMatchObject({ kind: 'error', failure: { code: '57014' } });
    expect(await session.execute('SELECT 42 AS answer')).toEqual(answer42);
  });
});
