import pg from 'pg';
import { describe, expect, test } from 'vitest';
import { exploreScenario, type Handler } from '../../../src/index.ts';
import { charges, held, search, violated } from '../../support/modules/scenarios.ts';
import { notes, runService, withService } from './network/service.ts';

const helpers = `
  const sleep = (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds));
  const connect = async (options) => {
    const client = new pg.Client({ host: 'db.invalid', ...options });
    client.on('error', (error) => { client.endedBy ??= error.code; });
    await client.connect();
    return client;
  };`;

describe('a timeout of a session', () => {
  test.each([
    ['{ idle_in_transaction_session_timeout: 1000 }', 'SELECT 1', '25P03'],
    ['{ idle_in_transaction_session_timeout: 6000 }', 'SELECT 1', null],
    ["{ options: '-c transaction_timeout=2s' }", 'SELECT 1', '25P04'],
    ['{}', "SET idle_in_transaction_session_timeout = '1s'", '25P03'],
    ['{}', "BEGIN; SET idle_in_transaction_session_timeout = '1s'; COMMIT", '25P03'],
    ['{}', "BEGIN; SET idle_in_transaction_session_timeout = '1s'; ROLLBACK", null],
    ['{}', "SET idle_in_transaction_session_timeout = '1s'; RESET ALL", null],
    ['{ idle_in_transaction_session_timeout: 1000 }', 'SET idle_in_transaction_session_timeout = 0', null],
    ['{ idle_in_transaction_session_timeout: 1000 }', 'BEGIN; SHOW ALL; SET lock_timeout = 5; COMMIT', '25P03'],
    [
      '{ idle_in_transaction_session_timeout: 1000 }',
      'BEGIN; SET idle_in_transaction_session_timeout = 0; ROLLBACK',
      '25P03',
    ],
    ['{ idle_in_transaction_session_timeout: 1000 }', 'SHOW ALL; SET idle_in_transaction_session_timeout = 0', null],
    [
      '{ idle_in_transaction_session_timeout: 1000 }',
      'BEGIN; SET LOCAL idle_in_transaction_session_timeout = 0; COMMIT',
      '25P03',
    ],
  ])('with %s and after %s ends an idle transaction with %s', async (options, setup, code) => {
    const service = `${helpers}
      const client = await connect(${options});
      for (const statement of "${setup}".split(';')) await client.query(statement);
      await sleep(9000);
      await client.query('BEGIN');
      await sleep(5000);
      await note(client.endedBy ?? null);
      await client.end();`;
    expect(await runService(service)).toEqual([code]);
  });

  test.each([
    ['statement_timeout', '57014'],
    ['lock_timeout', '55P03'],
  ])('%s cancels each statement that waits too long, and keeps its value', async (name, code) => {
    const service = `${helpers}
      const holder = await connect({});
      const waiter = await connect({ ${name}: 1500, idle_in_transaction_session_timeout: 100 });
      await holder.query('SELECT pg_advisory_lock(1)');
      const waits = [];
      for (const attempt of [1, 2]) {
        const wait = waiter.query('SELECT pg_advisory_lock(1)').then(() => 'locked', (error) => error.code);
        waits.push(await Promise.race([wait, sleep(1000)]), await wait);
      }
      await note([...waits, (await waiter.query('SHOW ${name}')).rows[0].${name}]);`;
    expect(await runService(service, {}, `${notes}invariants: [drained]`)).toEqual([
      [null, code, null, code, '1500ms'],
    ]);
  });
});

test.each([
  [1000, violated(0, 'counter-matches-events')],
  [60_000, held],
])("a module's own pool applies a timeout of %d ms in a search", { tags: 'slow' }, async (timeout, expected) => {
  const billing: Handler = ({ connectionString }) => {
    const pool = new pg.Pool({ connectionString, idle_in_transaction_session_timeout: timeout });
    pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));
    return async (record) => {
      const client = await pool.connect();
      await client.query('BEGIN');
      await client.query('UPDATE accounts SET balance = balance + $1', [record.value.amount]);
      await new Promise((resolve) => setTimeout(resolve, 5000));
      await client.query('COMMIT').catch(() => {});
      client.release();
      await record.commitOffset();
    };
  };
  expect(await search(charges, { billing }, { faults: [] })).toEqual(expected);
});

test.each([
  ['once', 'return', held],
  ['for ever', 'continue', violated(0, 'drained', 'done')],
])('a search ends if a lock timeout breaks a wait for an own lock %s', { tags: 'slow' }, async (_, next, expected) => {
  const service = `${helpers}
    await (await connect({})).query('SELECT pg_advisory_lock(1)');
    const waiter = await connect({ lock_timeout: 1500 });
    await note('started');
    for (;;) {
      await waiter.query('SELECT pg_advisory_lock(1)').catch(() => {});
      ${next} ${next === 'return' ? "note('timed out')" : ''};
    }`;
  const invariant = `{ name: done, when: eventually, message: No., sql: SELECT WHERE NOT EXISTS (SELECT FROM notes WHERE id = 2) }`;
  const result = await withService(service, {}, (entries) =>
    search(`${notes}invariants: [${invariant}]`, {}, { entries, faults: [] }),
  );
  expect(result).toEqual(expected);
});

test('a search names the options of a connection that it ignores', async () => {
  const options =
    "{ host: 'db.invalid', keepAlive: true, lock_timeout: 9, options: '-c TimeZone=Asia/Omsk -c idle_session_timeout=1h' }";
  const { text } = await withService(`await note(1, new pg.Pool(${options}));`, {}, (entries) =>
    exploreScenario({ yaml: notes }, { entries, faults: [], quick: true }),
  );
  const named = [...text.matchAll(/with the option\s+(\w+),/g)].map(([, name]) => name);
  expect(named).toEqual(['timezone', 'idle_session_timeout', 'keepAlive']);
});
