import { mkdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { expect, test } from 'vitest';
import { exploreScenario, type Handler, type ProgramContext, runScenario, ScenarioError } from '../../../src/index.ts';
import { charges } from '../../support/modules/scenarios.ts';

const addSql = 'UPDATE accounts SET balance = balance + 1';
const savedTimeout = setTimeout;

/** A handler that calls `act`, and then commits the offset. */
function createHandler(act: (context: ProgramContext) => unknown): Handler {
  return (context) => async (record) => {
    await act(context);
    await record.commitOffset();
  };
}

async function readFailure(billing: Handler): Promise<string> {
  const error = await exploreScenario({ yaml: charges }, { programs: { billing }, quick: true }).catch(
    (thrown: unknown) => thrown,
  );
  expect(error).toBeInstanceOf(ScenarioError);
  return (error as ScenarioError).message.replace(/failures\.test\.ts:\d+/, 'LINE');
}

const spin = (): unknown => setImmediate(spin);

const cases: readonly (readonly [string, (context: ProgramContext) => unknown, string])[] = [
  ['an unhandled rejection', () => void Promise.reject(new Error('boom')), '(LINE) has an unhandled rejection'],
  ['an error in a tick', () => process.nextTick(() => JSON.parse('')), '(LINE) has an unhandled rejection'],
  ['a leaked client', async ({ pool }) => void (await pool.connect()), '(LINE) leaked a client'],
  ['BEGIN on the pool', ({ pool }) => pool.query('BEGIN'), '(LINE) finished its work, but left a transaction open'],
  ['a promise that never settles', () => new Promise(() => {}), 'never finishes its work'],
  [
    'a loop that only sleeps',
    async () => {
      for (;;) await sleep(10);
    },
    'never finishes its work',
  ],
  ['a loop of immediates', spin, 'seems to be in an endless loop'],
  [
    'a wait for its own lock',
    async ({ pool }) => {
      await (await pool.connect()).query(`BEGIN; ${addSql}`);
      await pool.query(addSql);
    },
    '(LINE) waits forever for a lock',
  ],
  ['process.exit', () => process.exit(1), '(LINE) called process.exit()'],
  ['a file', () => readFile(new URL(import.meta.url)), '(LINE) does real I/O (fs.promises.readFile)'],
  ['a synchronous write', () => mkdirSync(tmpdir(), { recursive: true }), '(LINE) does real I/O (fs.mkdirSync)'],
  ['fetch', async () => fetch('http://127.0.0.1:23001').catch(() => {}), '(LINE) does real I/O (fetch)'],
  ['a real database', () => new pg.Client({ host: '127.0.0.1', port: 23_001 }).connect(), '(LINE) does real I/O'],
  ['a real timer', () => savedTimeout(() => {}), '(LINE) uses a real timer'],
  ['DDL', ({ pool }) => pool.query('CREATE TABLE t ()').catch(() => {}), '(LINE) sent CREATE TABLE, which'],
  ['COPY', ({ pool }) => pool.query('COPY inbox TO STDOUT').catch(() => {}), 'a module does not have: COPY'],
  ['an unknown topic', ({ send }) => send({ topic: 'x', value: 1 }).catch(() => {}), '(LINE) passed a wrong value'],
];

test.each(cases)('%s stops the search', async (_, act, message) => {
  expect(await readFailure(createHandler(act))).toContain(message);
});

test('module-level state stops the search, with both behaviors', async () => {
  let count = 0;
  expect(await readFailure(createHandler(({ pool }) => pool.query('SELECT $1::int', [count++])))).toMatch(
    /^billing \(LINE\) behaved differently in two runs with the same inputs\.\n {2}first: SELECT \$1::int \["0"\]\n {2}later: SELECT \$1::int \["2"\]\nThe likely cause is module-level state/,
  );
});

test('a failure that needs a fault has a token that repeats it', async () => {
  const billing = createHandler(async ({ pool }) => {
    const client = await pool.connect();
    await client.query('SELECT 1');
    client.release();
  });
  const [problem, faults, replayLine = ''] = (await readFailure(billing)).split('\n');
  expect([problem?.slice(0, 30), faults]).toEqual([
    'billing (LINE) leaked a client',
    'Faults before that: lost-request (billing: sql).',
  ]);
  const replay = /replay: '(.*)'/.exec(replayLine)?.[1];
  await expect(runScenario({ yaml: charges }, { programs: { billing }, replay })).rejects.toThrow('leaked a client');
});

test('a listener on process handles a rejection, and is not installed for real', async () => {
  const reasons: unknown[] = [];
  const listenerCount = process.listenerCount('unhandledRejection');
  const billing: Handler = (context) => {
    process.on('unhandledRejection', (reason) => reasons.push(reason));
    return createHandler(() => void Promise.reject('boom'))(context);
  };
  await runScenario({ yaml: charges }, { programs: { billing } });
  expect([reasons, process.listenerCount('unhandledRejection')]).toEqual([['boom', 'boom'], listenerCount]);
});

test('a record that a timer may still commit is not a violation', async () => {
  const billing: Handler = () => (record) => void setTimeout(record.commitOffset, 7_200_000);
  expect(await readFailure(billing)).toMatch(
    /^billing has not committed the offset of orders-\d@0, and still has a timer/,
  );
});

test('a module that writes nothing is not a pass', async () => {
  const yaml = charges.replace(/ {2}- counter.*\n/, '');
  const programs = { billing: createHandler(() => {}) };
  expect((await exploreScenario({ yaml }, { programs, faults: [], quick: true })).verdict).toBe('inconclusive');
});

test('wrong programs are rejected', async () => {
  const billing = createHandler(() => {});
  const run = (programs: object) => runScenario({ yaml: charges }, { programs: programs as { billing: Handler } });
  await expect(run({ billing, biling: billing })).rejects.toThrow('no handler, endpoint or poller "biling"');
  await expect(run({ billing: 1 })).rejects.toThrow('programs.billing');
  await expect(run({ billing: () => {} })).rejects.toThrow('must return the function that handles each record');
  await expect(runScenario({ yaml: charges })).rejects.toThrow('A process without "code" runs your own');
});
