import { describe, expect, test } from 'vitest';
import { exploreScenario } from '../../../../src/index.js';
import { withSlowRows } from '../../../support/slow.js';
import { jobs, judge, payments, surviving, withWorker } from './services.js';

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
    exploreScenario({ yaml: jobs }, { entries, faults: [] }),
  );
  const warned = [...text.matchAll(/Warning: worker \(main.cjs:(\d+)\) returns a client/g)];
  expect([verdict, warned.map(([, line]) => Number(line))]).toEqual(['held', lines]);
});
