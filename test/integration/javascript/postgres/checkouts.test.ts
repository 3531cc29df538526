import type { PoolClient } from 'pg';
import { describe, expect, test } from 'vitest';
import { exploreScenario, type Poller, runScenario } from '../../../../src/index.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { notes, runService, withService } from '../network/service.ts';
import { jobs, judge, payments, surviving, withWorker } from './services.ts';

const leakAt = (line: number) => `worker (main.cjs:${line}) leaked a client`;

const handler = (body: string, options = '') => `
  const pool = openPool(${options});
  await consume({ eachMessage: async ({ message }) => {
    const client = await pool.connect();
    ${body}
  } });`;

const skipsRelease = 'await pay(client, message); client.release();';
const releases = 'try { await pay(client, message); } finally { client.release(); }';

const keeper = (onError: string) => `
  const pool = openPool();
  let client;
  for (;; await sleep(1000)) {
    try {
      client ??= await pool.connect();
      await finish(client);
    } catch { ${onError} client = null; }
  }`;

const sleepingWorkers = `
  const pool = openPool();
  const work = async (pause) => {
    for (;;) {
      const client = await pool.connect();
      await finish(client).catch(ignore);
      await sleep(pause);
      client.release();
    }
  };
  await Promise.all([1000, 50_000].map(work));`;

const sharedHelper = `
  const pool = openPool();
  const connect = async () => await pool.connect();
  const spare = await connect();
  process.on('SIGTERM', () => spare.release() || process.exit());
  for (;; await sleep(1000)) {
    const client = await connect();
    await finish(client).catch(ignore);
    client.release();
  }`;

const listener = (onError: string) => `
  const pool = openPool();
  const work = () => finish(pool).catch(() => sleep(1000).then(work));
  async function listen() {
    const client = await pool.connect().catch(ignore);
    if (!client) return setTimeout(listen, 1000);
    client.on('notification', work).once('error', () => { ${onError} setTimeout(listen, 1000); });
    await client.query('LISTEN jobs').then(work, ignore);
  }
  await listen();`;

describe('the pool of an entry', () => {
  withSlowRows(test, { except: ['a handler that skips release()', 'a loop that replaces its client'] }).each([
    ['a handler that skips release()', handler(skipsRelease), payments, leakAt(4)],
    ['the same with a single client', handler(skipsRelease, '{ max: 1 }'), payments, leakAt(4)],
    [
      'the same with a timeout',
      handler(skipsRelease, '{ max: 1, connectionTimeoutMillis: 5000 }'),
      payments,
      leakAt(4),
    ],
    [
      'a handler that never releases',
      handler('await pay(client, message);'),
      surviving('backlog', payments),
      leakAt(4),
    ],
    ['a handler with finally', handler(releases, '{ max: 1 }'), payments, 'held'],
    ['a loop that replaces its client', keeper('client?.release(true);'), jobs, 'held'],
    ['a loop that drops its client', keeper(''), jobs, leakAt(6)],
    ['workers that sleep with their clients', sleepingWorkers, jobs, 'held'],
    ['a kept client from a shared helper', sharedHelper, jobs, 'held'],
  ])('%s', async (_, code, yaml, verdict) => {
    expect(await judge(code, yaml)).toBe(verdict);
  });

  withSlowRows(test, { except: [] }).each([
    ['replaces', 'client.release(true);', 'held'],
    ['drops', '', leakAt(5)],
  ])('a listener that %s its client after a restart', async (_, onError, verdict) => {
    expect(await judge(listener(onError), surviving('outages', jobs), { faults: [] })).toBe(verdict);
  });
});

test.each([
  ['BEGIN on the pool', "await pool.query('BEGIN');\n await finish(pool); await pool.query('COMMIT');", [3]],
  [
    'a release without ROLLBACK',
    "await client.query('BEGIN');\n client.release(); await sleep(1); await pool.query('ROLLBACK');",
    [4],
  ],
  ['a ROLLBACK that nobody awaits', "await client.query('BEGIN'); client.query('ROLLBACK'); client.release();", []],
  ['a discarded client', "await client.query('BEGIN'); client.release(true);", []],
])('the warning about an open transaction, for %s', async (_, statements, lines) => {
  const code = `
    const pool = openPool(); const client = await pool.connect();
    ${statements}
    await finish(pool);`;
  const { verdict, text } = await withWorker(code, (entries) =>
    exploreScenario({ yaml: jobs }, { entries, faults: [], quick: true }),
  );
  const warned = [...text.matchAll(/Warning: worker \(main.cjs:(\d+)\) returns a client/g)];
  expect([verdict, warned.map(([, line]) => Number(line))]).toEqual(['held', lines]);
});

describe('a client that a repeated record leaves behind', () => {
  const yaml = payments
    .replace('e1 } }', 'e1 } }, { value: { event_id: e1 } }, { value: { event_id: e2 } }')
    .replace(
      'CREATE TABLE inbox',
      "CREATE FUNCTION watch() RETURNS void LANGUAGE sql AS 'LISTEN jobs'; CREATE TABLE inbox",
    );
  const run = (statements: readonly string[], pool = 'openPool()') => {
    const code = `
      const pool = ${pool};
      await consume({ eachMessage: async ({ message }) => {
        const client = await pool.connect();
        for (const sql of ${JSON.stringify(statements)}) await client.query(sql);
        if ((await pay(client, message)).rowCount > 0) client.release();
      } });`;
    return withWorker(code, (entries) => runScenario({ yaml }, { entries })).then(
      () => 'kept',
      ({ message }: Error) => (message.includes(leakAt(4)) ? 'leaked' : message),
    );
  };

  test.each([
    [[], 'leaked'],
    [["SELECT 'listen'"], 'leaked'],
    [['LISTEN jobs', 'UNLISTEN *'], 'leaked'],
    [['BEGIN', 'LISTEN jobs', 'ROLLBACK'], 'leaked'],
    [['SELECT pg_advisory_lock(1)', 'SELECT pg_advisory_unlock(1)'], 'leaked'],
    [['SELECT pg_advisory_xact_lock(1)'], 'leaked'],
    [['SELECT pg_advisory_lock_shared(1)'], 'kept'],
    [['BEGIN', 'LISTEN jobs', 'COMMIT'], 'kept'],
    [['SELECT watch()'], 'kept'],
  ])('after %j is %s', async (statements, verdict) => {
    expect(await run(statements)).toBe(verdict);
  });

  test('is also leaked from pg-pool', async () => {
    expect(await run([], "new (require('pg-pool'))()")).toBe('leaked');
  });
});

describe('a leak while the service starts', () => {
  const library = {
    'node_modules/orm/index.js': `exports.query = async (pool, sql) => {
      const client = await pool.connect();
      await client.query(sql);
      client.release();
    };`,
  };
  const ownQuery =
    'async (pool, sql) => { const client = await pool.connect(); await client.query(sql); client.release(); }';
  const search = (query: string, laterWork: string) => {
    const code = `
      const query = ${query};
      const pool = new pg.Pool().on('connect', (client) => client.on('error', () => {}));
      const sleep = () => new Promise((resolve) => setTimeout(resolve, 1000));
      await null;
      while (await query(pool, 'SELECT version()').then(() => false, () => true)) await sleep();
      for (;; await sleep()) await ${laterWork}.catch(() => {});`;
    return withService(code, library, (entries) =>
      exploreScenario({ yaml: jobs }, { entries, faults: ['error'], quick: true }),
    ).then(
      ({ verdict, text }) => [verdict, text.includes('can leak a client')],
      ({ message }: Error) => message.includes('leaked a client') || message,
    );
  };
  const sql = "'UPDATE jobs SET done = true WHERE NOT done'";

  test.each([
    ['in the code of the service', ownQuery],
    ['in a library', "require('orm').query"],
  ])('is a warning %s', async (_, query) => {
    expect(await search(query, `pool.query(${sql})`)).toEqual(['held', true]);
  });

  test('fails if later work repeats it', { tags: 'slow' }, async () => {
    expect(await search("require('orm').query", `query(pool, ${sql})`)).toBe(true);
  });
});

test('a function may keep a client to try for a lock again', async () => {
  const worker: Poller = ({ pool }) => {
    let client: PoolClient | undefined;
    return async () => {
      client ??= await pool.connect();
      await client.query('SELECT pg_try_advisory_lock(1)');
    };
  };
  const yaml = notes
    .replace('processes:', 'actors: { Leader: { database: app } }\nprocesses:')
    .replace('steps:', 'steps:\n  - Leader: SELECT pg_advisory_lock(1)');
  const { trace } = await runScenario({ yaml }, { programs: { worker } });
  expect(trace.final.tables).toEqual({ app: { notes: [] } });
});

test('a connect() that nobody awaits is an unhandled rejection', async () => {
  const code = `
    process.on('unhandledRejection', ({ code }) => setTimeout(note, 1000, code));
    new pg.Pool().connect();`;
  const yaml = notes.replace('steps:\n', 'steps:\n  - postgres: down\n  - advance: 1ms\n  - postgres: up\n');
  const delayed = `await new Promise((resolve) => setTimeout(resolve, 1)); ${code}`;
  expect(await runService(delayed, {}, yaml)).toEqual(['ECONNREFUSED']);
});
