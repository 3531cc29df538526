import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { limits } from '../../../../../src/common/base/limits.ts';
import { nodeHost } from '../../../../../src/common/platform/node/host.ts';
import {
  type Database,
  EngineBroken,
  LimitExceeded,
  type Session,
} from '../../../../../src/servers/postgres/database.ts';
import type { PgliteServer } from '../../../../../src/servers/postgres/pglite/pglite-server.ts';
import type { EngineLimits } from '../../../../../src/servers/postgres/watchdog.ts';
import { done, failed } from '../../../../support/answers.ts';
import { openNewServer } from '../../../../support/server.ts';
import { withSlowRows } from '../../../../support/slow.ts';

const answer42 = done('SELECT 1', { columns: ['answer'], rows: [['42']] });
const schema = 'CREATE TABLE t(id int PRIMARY KEY)';

/** How far the host's clocks are ahead of the real ones, so that no test waits for a limit. */
let ahead = 0;
const host = {
  ...nodeHost,
  milliseconds: () => nodeHost.milliseconds() + ahead,
  cpuMilliseconds: () => nodeHost.cpuMilliseconds() + ahead,
};

let server: PgliteServer;
beforeAll(() => {
  server = openNewServer({ host });
});
afterAll(() => server.close());

async function sessionWith(changed: Partial<EngineLimits>, definition = schema): Promise<[Session, Database]> {
  server.setLimits(changed);
  await server.reset();
  const database = await server.createDatabase('d', definition);
  const session = database.session('S');
  await session.execute('SELECT 1');
  return [session, database];
}

function limitOf(promise: Promise<unknown>): Promise<unknown> {
  return promise.then(
    () => 'an answer',
    (error: unknown) => (error instanceof LimitExceeded ? [error.limit, error.value, error.unit] : error),
  );
}

/** Checks that the next scenario gets a clean server. */
async function expectFresh(): Promise<void> {
  await server.reset();
  const session = (await server.createDatabase('d', schema)).session('next');
  expect(await session.execute('SELECT 42 AS answer')).toEqual(answer42);
  expect((await session.execute('SELECT now()')).answer).toMatchObject({
    result: { rows: [['2026-10-03 09:00:00+00']] },
  });
}

/** Sends a request, and advances the clock before its reply can arrive. */
async function late<T>(milliseconds: number, send: () => Promise<T>): Promise<T> {
  const answer = send();
  ahead += milliseconds;
  return answer;
}

describe('the statement time limit', () => {
  withSlowRows(it, { except: ['SELECT pg_sleep(100)'] }).each([
    'SELECT count(*) FROM generate_series(1, 1e12)',
    'DO $$ BEGIN LOOP END LOOP; END $$',
    'SELECT pg_sleep(100)',
  ])('aborts %s, the requests queued behind it, and all later requests until the next reset', async (statement) => {
    const [session, database] = await sessionWith({});
    const outcomes = await late(5001, () =>
      Promise.all([session.execute(statement), session.execute('SELECT 1'), database.tables()].map(limitOf)),
    );
    expect(outcomes).toEqual(Array(3).fill(['statement-time', 5000, 'ms']));
    expect(await limitOf(session.execute('SELECT 1'))).toEqual(['statement-time', 5000, 'ms']);
    expect(await limitOf(server.save())).toEqual(['statement-time', 5000, 'ms']);
    server.setClock(0);
    await expectFresh();
  });

  it('also applies to a definition, and is configurable', { tags: 'slow' }, async () => {
    await sessionWith({ statementMilliseconds: 8000 });
    await server.reset();
    const endless = 'DO $$ BEGIN LOOP END LOOP; END $$';
    expect(await late(8001, () => limitOf(server.createDatabase('d', endless)))).toEqual([
      'statement-time',
      8000,
      'ms',
    ]);
    await expectFresh();
  });

  it('is not exceeded by several short statements', async () => {
    const [session] = await sessionWith({});
    for (let round = 0; round < 5; round++) {
      await late(4000, () => session.execute('SELECT pg_sleep(0)'));
    }
    expect(await session.execute('SELECT 42 AS answer')).toEqual(answer42);
  });

  it('is not exceeded just because the main thread is busy when the reply arrives', async () => {
    const [session] = await sessionWith({});
    const answer = session.execute('SELECT 42 AS answer');
    const begun = performance.now();
    while (performance.now() - begun < 100);
    ahead += 6000;
    expect(await answer).toEqual(answer42);
  });
});

describe("a scenario's elapsed time", () => {
  it('is the total of its statements since the reset, and nothing else', async () => {
    const [session] = await sessionWith({});
    await late(20_000, () => session.execute('SELECT 1'));
    await server.reset();
    const again = (await server.createDatabase('d', schema)).session('S');
    await again.execute('SELECT 1');
    ahead += 40_000;
    for (let round = 0; round < 7; round++) await late(4200, () => again.execute('SELECT 1'));
    const last = late(1000, () => limitOf(again.execute('SELECT count(*) FROM generate_series(1, 1e12)')));
    expect(await last).toEqual(['scenario-time', 30_000, 'ms']);
    expect(await limitOf(again.execute('SELECT 1'))).toEqual(['scenario-time', 30_000, 'ms']);
    await expectFresh();
  });
});

describe('memory usage', { tags: 'slow' }, () => {
  it('is monitored while a statement runs', async () => {
    const residentBytes = nodeHost.residentBytes() + 400 * 1024 * 1024;
    const [session] = await sessionWith({ residentBytes });
    const greedy = session.execute(
      "SELECT array_agg(repeat(repeat('x', 1000), 1000) || g) FROM generate_series(1, 100000) g",
    );
    expect(await limitOf(greedy)).toEqual(['memory', residentBytes, 'bytes']);
    await expectFresh();
  });
});

describe('limits that change', () => {
  /** The OID of a table that a scenario creates. OIDs only grow within a thread. */
  async function oidOfTable(name: string): Promise<number> {
    await server.reset();
    const session = (await server.createDatabase('d', `CREATE TABLE ${name}(id int)`)).session('S');
    const { answer } = await session.execute(`SELECT '${name}'::regclass::oid::int`);
    return Number(answer.kind === 'done' ? answer.result.rows[0]?.[0] : Number.NaN);
  }

  it('apply from then on, and the omitted ones return to their defaults', async () => {
    const [session] = await sessionWith({ rowsPerAnswer: 1 });
    const outcomes = [];
    for (const changed of [{ rowsPerAnswer: 3 }, { statementMilliseconds: 2000 }]) {
      server.setLimits(changed);
      outcomes.push(await limitOf(session.execute('SELECT * FROM generate_series(1, 4)')));
    }
    outcomes.push(await late(2001, () => limitOf(session.execute('SELECT count(*) FROM generate_series(1, 1e12)'))));
    expect(outcomes).toEqual([['answer-rows', 3, 'rows'], 'an answer', ['statement-time', 2000, 'ms']]);
  });

  it('replace the thread if less memory is allowed, because a thread never frees any', { tags: 'slow' }, async () => {
    await server.close();
    server = openNewServer({ host });
    const first = await oidOfTable('one');
    server.setLimits({ residentBytes: 2 * limits.engine.residentBytes });
    const second = await oidOfTable('two');
    server.setLimits({});
    expect([second > first, await oidOfTable('three')]).toEqual([true, first]);
  });
});

describe('a reply', () => {
  it('of a million rows is rejected, and the session continues', { tags: 'slow' }, async () => {
    const [session] = await sessionWith({});
    expect(await limitOf(session.execute('SELECT * FROM generate_series(1, 1000000)'))).toEqual([
      'answer-rows',
      10_000,
      'rows',
    ]);
    expect(await session.execute('SELECT 42 AS answer')).toEqual(answer42);
  });

  it('may have exactly as many rows as allowed', async () => {
    const [session] = await sessionWith({ rowsPerAnswer: 3 });
    expect((await session.execute('SELECT * FROM generate_series(1, 3)')).answer.kind).toEqual('done');
    expect(await limitOf(session.execute('SELECT * FROM generate_series(1, 4)'))).toEqual(['answer-rows', 3, 'rows']);
  });

  it('of many bytes is rejected, in one row or in many, and the session continues', async () => {
    const [session] = await sessionWith({ answerBytes: 1_000_000 });
    const refused = ['answer-bytes', 1_000_000, 'bytes'];
    expect(await limitOf(session.execute("SELECT repeat('x', 2000000)"))).toEqual(refused);
    expect(await limitOf(session.execute("SELECT repeat('x', 400000) FROM generate_series(1, 3)"))).toEqual(refused);
    const { answer } = await session.execute("SELECT repeat('x', 400000) FROM generate_series(1, 2)");
    expect(answer.kind === 'done' && answer.result.rows.map(([text]) => text?.length)).toEqual([400_000, 400_000]);
  });

  it('of half a gigabyte does not crash the process', { tags: 'slow' }, async () => {
    const [session] = await sessionWith({ statementMilliseconds: 60_000 });
    const [limit] = (await limitOf(session.execute("SELECT repeat(repeat('x', 1000000), 500)"))) as unknown[];
    expect(limit).toMatch(/^(answer-bytes|memory)$/);
    await expectFresh();
  });

  it('that is rejected has still taken effect, and the transaction can continue', async () => {
    const [session, database] = await sessionWith({ rowsPerAnswer: 1 });
    await session.begin();
    const both = session.execute('INSERT INTO t VALUES (1), (2) RETURNING id');
    expect(await limitOf(both)).toEqual(['answer-rows', 1, 'rows']);
    expect((await session.commit()).changes.length).toEqual(2);
    expect((await database.tables())[0]?.rows).toEqual([['1'], ['2']]);
  });

  it('with tables or saved states has no limit', async () => {
    const [session, database] = await sessionWith({ rowsPerAnswer: 10, answerBytes: 100 });
    await session.execute('INSERT INTO t SELECT generate_series(1, 1000)');
    expect((await database.tables())[0]?.rows.length).toEqual(1000);
    expect((await server.save()).tables[0]?.rows.length).toEqual(1000);
  });
});

describe('the engine', () => {
  it.each(['sql', 'plpgsql'])('survives an endless recursion in %s: 54001', async (language) => {
    const body = language === 'sql' ? 'SELECT f($1 + 1)' : 'BEGIN RETURN f($1 + 1); END';
    const definition = `CREATE FUNCTION f(int) RETURNS int LANGUAGE ${language} AS $$ SELECT 1 $$;`;
    const [session] = await sessionWith(
      {},
      language === 'sql'
        ? `${definition} CREATE OR REPLACE FUNCTION f(int) RETURNS int LANGUAGE sql AS $$ ${body} $$`
        : `CREATE FUNCTION f(int) RETURNS int LANGUAGE plpgsql AS $$ ${body} $$`,
    );
    expect(await session.execute('SELECT f(1)')).toEqual(failed('54001'));
    expect(await session.execute('SELECT 42 AS answer')).toEqual(answer42);
  });

  it.each(['SELECT pg_terminate_backend(pg_backend_pid())', "COPY t TO PROGRAM 'cat'", "COPY t FROM PROGRAM 'echo 1'"])(
    'survives %s, which sessions may not run',
    async (statement) => {
      const [session] = await sessionWith({});
      expect(await session.execute(statement)).toEqual(failed('42501'));
      expect(await session.execute('SELECT 42 AS answer')).toEqual(answer42);
    },
  );

  it('survives COPY FROM STDIN, which gets no data', async () => {
    const [session] = await sessionWith({});
    expect(await session.execute('COPY t FROM STDIN')).toEqual(failed('57014'));
    expect(await session.execute('SELECT 42 AS answer')).toEqual(answer42);
  });

  it('is replaced by the next reset if it breaks', async () => {
    const [session] = await sessionWith({}, 'CREATE TABLE t(a int)');
    // PGlite's library for this conversion calls a function that does not exist.
    const crash = await session.execute("SELECT convert_to('я', 'KOI8R')").catch((error: unknown) => error);
    expect(crash).toBeInstanceOf(EngineBroken);
    await expect(session.execute('SELECT 42')).rejects.toBeInstanceOf(EngineBroken);
    await expectFresh();
  });
});
