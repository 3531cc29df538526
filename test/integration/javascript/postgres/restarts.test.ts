import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import pg from 'pg';
import { describe, expect, test } from 'vitest';
import { exploreScenario, type Handler } from '../../../../src/index.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { writeFiles } from '../../../support/write-files.ts';
import { notes, runService } from '../network/service.ts';
import { jobs, judge, payments, surviving, withWorker } from './services.ts';

/** Without faults, only a restart can find these bugs. */
const restartOnly = { faults: [] };

const ignore = () => {};

const busyFlag = `
  const pool = openPool();
  let isBusy = false;
  setInterval(async () => {
    if (isBusy) return;
    isBusy = true;
    const client = await pool.connect().catch(ignore);
    if (!client) return;
    await finish(client).catch(ignore);
    client.release();
    isBusy = false;
  }, 1000);`;

const listener = (onEnd: string, afterListen = 'await work();') => `
  const pool = openPool();
  const work = () => finish(pool).catch(() => sleep(1000).then(work));
  let starts = 0;
  async function listen(isListening = true) {
    const client = new pg.Client().on('error', ignore).on('notification', work);
    client.on('end', () => { ${onEnd} });
    try { await client.connect(); if (isListening) await client.query('LISTEN jobs'); } catch { return client.end(); }
    ${afterListen}
  }
  await listen();`;

const retries = (isRetried: string) => `
  const pool = openPool();
  for (let failures = 0; ; await sleep(1000)) {
    const error = await finish(pool).then(ignore, (rejection) => rejection);
    failures = error ? failures + 1 : 0;
    if (error && !(${isRetried})) return;
  }`;

describe('the condition outages restarts PostgreSQL', () => {
  withSlowRows(test, {
    except: ['a flag that stays set', 'a listener that only logs', 'a listener that reconnects'],
  }).each([
    ['a flag that stays set', busyFlag, 'drained'],
    ['a listener that only logs', listener(''), 'drained'],
    ['a listener that reconnects', listener('setTimeout(listen, 5000);'), 'held'],
    ['a listener that exits', listener('process.exit(1);'), 'held'],
    ['a listener that reconnects without a pause', listener('listen();'), 'held'],
    ['a listener that forgets LISTEN', listener('setTimeout(() => listen(false), 5000);'), 'drained'],
    ['a listener that misses rows', listener('setTimeout(listen, 5000);', 'if (!starts++) await work();'), 'drained'],
    ['a loop that gives up', retries('failures < 10'), 'drained'],
    ['a loop that does not retry 57P03', retries("error.code !== '57P03'"), 'drained'],
    ['a loop that retries', retries('true'), 'held'],
    ['a loop that throws', 'for (const pool = new pg.Pool(); ; await sleep(1000)) await finish(pool);', 'held'],
  ])('%s', async (_, code, verdict) => {
    expect(await judge(code, surviving('outages', jobs), restartOnly)).toBe(verdict);
  });

  test('a dead listener is restarted once the broker has closed its idle connection', { tags: 'slow' }, async () => {
    const code = `
      await new (require('kafkajs').Kafka)({ brokers: ['kafka.invalid:9092'], logLevel: 0 }).producer().connect();
      ${listener('')}`;
    const withoutServer = `server.close(); ${code}`;
    const { verdict, text } = await withWorker(withoutServer, (entries) =>
      exploreScenario({ yaml: surviving('outages', jobs) }, { entries, depth: 1, ...restartOnly }),
    );
    expect([verdict, text]).toEqual(['held', expect.stringContaining('a delay of 10 minutes')]);
  });

  test('for a function too, and the saved counterexample fails in an ordinary run', () =>
    inFolder(async (cwd) => {
      const worker = `export async function worker({ pool }) {
        const finish = () => pool.query('UPDATE jobs SET done = true WHERE NOT done');
        const client = await pool.connect();
        await client.on('notification', finish).query('LISTEN jobs');
        await finish();
      }`;
      writeFiles(cwd, { 'jobs.yaml': surviving('outages', jobs), 'worker.mjs': worker });
      const run = (command: string) => cli([...command.split(' '), '--module', 'worker.mjs'], { cwd });
      expect((await run('explore jobs.yaml --faults none --save saved.yaml')).code).toBe(1);
      expect(readFileSync(join(cwd, 'saved.yaml'), 'utf8').match(/postgres: \w+/g)).toEqual([
        'postgres: down',
        'postgres: up',
      ]);
      // The file expects its violation.
      expect(await run('run saved.yaml')).toMatchObject({ code: 0, out: expect.stringContaining('j1-copy1000') });
    }));

  test('but not under inline code', async () => {
    const yaml = surviving('outages', jobs).replace(
      'database: app',
      'database: app, code: UPDATE jobs SET done = true WHERE NOT done',
    );
    const { verdict, text } = await exploreScenario({ yaml });
    expect([verdict, text.includes('restart of')]).toEqual(['held', false]);
  });
});

test('a record that the client has moved past is lost with the next one', { tags: 'slow' }, async () => {
  const code = `
    const pool = openPool();
    await consume({
      eachBatchAutoResolve: false,
      eachBatch: ({ batch, resolveOffset }) =>
        Promise.all(batch.messages.map((message) => pay(pool, message).then(() => resolveOffset(message.offset)))),
    });`;
  const yaml = payments.replace('e1 } }', 'e1 } }, { value: { event_id: e2 } }');
  expect(await judge(code, surviving('outages', yaml), restartOnly)).toBe('once-per-fact');
});

test('a service sees a refused connection, a server that is starting up, and then a session', async () => {
  const code = `
    const codes = [];
    for (let attempt = 0; attempt < 3; attempt++) {
      await new Promise((resolve) => setTimeout(resolve, 1000));
      codes.push(await notePool.query('SELECT 1').then(() => 'ok', (error) => error.code));
    }
    await note(codes);`;
  const steps = ['down', 'starting', 'up'].map((state) => `  - postgres: ${state}\n  - advance: 1s\n`).join('');
  const yaml = notes.replace('steps:\n', `steps:\n${steps}`);
  expect(await runService(code, {}, yaml)).toEqual([['ECONNREFUSED', '57P03', 'ok']]);
});

test('the first immediate reconnect meets a server that is shutting down', async () => {
  const code = `
    const connect = () => new pg.Client({ host: 'db.invalid' }).connect().catch(({ code, message }) => [code, message.split(' 1')[0]]);
    const client = new pg.Client({ host: 'db.invalid' }).on('error', () => {});
    await client.connect();
    await new Promise((resolve) => client.on('end', resolve));
    const errors = [await connect(), await connect()];
    await new Promise((resolve) => setTimeout(resolve, 1000));
    await note(errors);`;
  const yaml = notes.replace('steps:\n', 'steps:\n  - run: worker\n  - postgres: down\n  - postgres: up\n');
  expect(await runService(code, {}, yaml)).toEqual([
    [
      ['57P03', 'the database system is shutting down'],
      ['ECONNREFUSED', 'connect ECONNREFUSED'],
    ],
  ]);
});

test('a client handles its last error before its connection closes', async () => {
  const worker: Handler = ({ connectionString }) => {
    const pool = new pg.Pool({ connectionString }).on('error', ignore);
    async function insert(id: unknown) {
      const client = (await pool.connect()).on('error', ignore);
      try {
        await client.query('INSERT INTO payments SELECT $1 EXCEPT TABLE payments', [id]);
      } finally {
        client.off('error', ignore).release();
      }
    }
    return async ({ value, commitOffset }) => {
      await insert(value.event_id).catch(() => insert(value.event_id));
      await commitOffset();
    };
  };
  const yaml = surviving('outages', payments);
  expect((await exploreScenario({ yaml }, { programs: { worker }, ...restartOnly })).verdict).toBe('held');
});

describe('a restart is followed by a race', () => {
  const invoices = jobs
    .replace('CREATE FUNCTION', 'CREATE TABLE ledger (event_id text);\n      CREATE FUNCTION')
    .replace(
      '[drained]',
      "[drained, { name: once, message: twice, sql: 'SELECT FROM ledger GROUP BY event_id HAVING count(*) > 1' }]",
    );
  const leader = (onError: string, target = 'pool') => `
    const pool = openPool();
    let lock = null;
    for (;; await sleep(5000)) {
      try {
        if (!lock) {
          const client = new pg.Client().on('error', () => { ${onError} });
          await client.connect();
          if ((await client.query('SELECT pg_try_advisory_lock(1) AS won')).rows[0].won) lock = client;
          else await client.end();
        }
        if (!lock) continue;
        for (const { event_id } of (await ${target}.query('SELECT event_id FROM jobs WHERE NOT done')).rows)
          await ${target}.query('WITH booked AS (INSERT INTO ledger VALUES ($1)) UPDATE jobs SET done = true WHERE event_id = $1', [event_id]);
      } catch {}
    }`;

  const waiter = (beforeLock: string) => `
    const client = new pg.Client().on('error', () => process.exit(1));
    await client.connect();
    ${beforeLock}
    await client.query('SELECT pg_advisory_lock(1)');
    for (;; await sleep(5000)) await finish(client);`;

  withSlowRows(test, { except: ['a leader that ignores the loss of its lock'] }).each([
    ['a leader that ignores the loss of its lock', leader(''), 'once'],
    ['a leader that steps down late', leader('setTimeout(() => { lock = null; }, 30_000);'), 'once'],
    ['a standby that waits for the lock', waiter(''), 'held'],
    ['a worker that waits for it with work in hand', waiter("await client.query('TABLE jobs');"), 'drained'],
    ['a leader that steps down', leader('lock = null;', 'lock'), 'held'],
  ])('%s', async (_, code, verdict) => {
    expect(await judge(code, surviving('outages, races', invoices), restartOnly)).toBe(verdict);
  });

  test('only if races are tested, and a pass says so', { tags: 'slow' }, async () => {
    const yaml = surviving('outages', invoices);
    const { verdict, text } = await withWorker(leader(''), (entries) =>
      exploreScenario({ yaml }, { entries, ...restartOnly }),
    );
    expect([verdict, text.replace(/\s+/g, ' ')]).toEqual(['held', expect.stringContaining('has lost its lock')]);
  });
});

test.each([
  ['acks: 1', "await producer.send({ topic: 'orders', acks: 1, messages: [{ value: 'a' }] });"],
  ['acks: 0', "await producer.send({ topic: 'orders', acks: 0, messages: [{ value: 'a' }] });"],
  ['synchronous_commit = off', "await pool.query('SET synchronous_commit TO off');"],
  ['outages', "await pool.query('LISTEN jobs');"],
])('a pass says that it has not tested %s', async (subject, statement) => {
  const code = `
    const pool = openPool();
    const producer = new (require('kafkajs').Kafka)({ brokers: ['kafka.invalid:9092'], logLevel: 0 }).producer();
    await producer.connect();
    ${statement}
    await finish(pool);`;
  const yaml = `${jobs}topics: { orders: { partitions: 1 } }\n`;
  const { text } = await withWorker(code, (entries) => exploreScenario({ yaml }, { entries, faults: [], quick: true }));
  const untested = [...text.replace(/\s+/g, ' ').matchAll(/is not tested[^"-]*"([^"]+)"/g)].map(([, name]) => name);
  expect(untested).toEqual([subject]);
});
