import { AsyncLocalStorage } from 'node:async_hooks';
import { randomBytes, randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { type ProgramContext, runScenario } from '../../../src/index.ts';

const createScenario = (steps: string) => `
id: probe
databases:
  app: { schema: "CREATE TABLE items (id int PRIMARY KEY, data bytea, tags text[], info jsonb, at timestamptz)" }
processes:
  probe: { program: poller, database: app }
steps: ${steps}
`;

const runToEnd = '{ run: { process: probe, until: idle } }';

/** Returns the result of `observe` at each start. */
async function probe<T>(observe: (context: ProgramContext) => Promise<T>, steps = `[${runToEnd}]`): Promise<T[]> {
  const results: T[] = [];
  const program = async (context: ProgramContext) => void results.push(await observe(context));
  await runScenario({ yaml: createScenario(steps) }, { programs: { probe: program } });
  return results;
}

describe('time', () => {
  afterEach(() => vi.useRealTimers());

  const readClocks = async ({ pool }: ProgramContext) => {
    const startedAt = performance.now();
    await sleep(90_000);
    const { rows } = await pool.query('SELECT now()');
    return [new Date().toISOString(), rows[0].now.getTime() - Date.now(), performance.now() - startedAt];
  };

  test('a program and its database share the virtual clock', async () => {
    expect(await probe(readClocks)).toEqual([['2026-10-03T09:01:30.000Z', 0, 90_000]]);
  });

  test('timers fire in the order of Node, with their async context', async () => {
    const [order] = await probe(async () => {
      const storage = new AsyncLocalStorage<string>();
      const events: unknown[] = [];
      const interval = setInterval(() => events.push('interval'), 40);
      storage.run('stored', () => setTimeout(() => events.push(storage.getStore()), 50));
      clearTimeout(setTimeout(() => events.push('cleared'), 10));
      setImmediate(() => events.push('immediate'));
      process.nextTick(() => events.push('tick'));
      await sleep(1000, null, { signal: AbortSignal.timeout(90) }).catch((error) => events.push(error.name));
      clearInterval(interval);
      return events;
    });
    expect(order).toEqual(['tick', 'immediate', 'interval', 'stored', 'interval', 'AbortError']);
  });

  test('code outside the program keeps the real globals, even during a run', async () => {
    const readGlobals = () => [Date, Date.now, setTimeout, Math.random, process.nextTick, console.log];
    const before = readGlobals();
    let changes = 0;
    let checks = 0;
    let isRunning = true;
    const check = () => {
      checks++;
      if (readGlobals().some((value, index) => value !== before[index])) changes++;
      if (isRunning) setImmediate(check);
    };
    check();
    // A fast run yields to the event loop only a few times.
    for (let run = 0; run < 50 && checks <= 5; run++) await probe(readClocks);
    isRunning = false;
    expect({ changes, hasChecked: checks > 5, after: readGlobals() }).toEqual({
      changes: 0,
      hasChecked: true,
      after: before,
    });
  });

  test("vitest's fake clock and the program's do not affect each other", async () => {
    vi.useFakeTimers({ now: 0, toFake: ['Date'] });
    expect(await probe(readClocks)).toEqual([['2026-10-03T09:01:30.000Z', 0, 90_000]]);
    expect(Date.now()).toBe(0);
  });
});

test('random values repeat between runs, and differ between starts', async () => {
  const draw = async () => [Math.random(), randomUUID(), crypto.randomUUID(), randomBytes(4).toString('hex')];
  const steps = `[${runToEnd}, { crash: probe }, { restart: probe }, ${runToEnd}]`;
  const values = await probe(draw, steps);
  expect(await probe(draw, steps)).toEqual(values);
  expect(new Set(values.flat()).size).toBe(8);
  expect(values[0]?.[1]).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-8[\da-f]{3}-[\da-f]{12}$/);
});

describe('the pool', () => {
  test('returns the values of node-postgres', async () => {
    const row = { id: 1, data: Buffer.from([0, 255]), tags: ['a,b', null], info: { n: 1 }, at: new Date(5000) };
    const [result] = await probe(async ({ pool }) => {
      await pool.query({
        name: 'add',
        text: 'INSERT INTO items VALUES ($1, $2, $3, $4, $5)',
        values: Object.values(row),
      });
      const { rows, rowCount, command } = await pool.query('SELECT *, 2::bigint AS big FROM items');
      return { rows, rowCount, command };
    });
    expect(result).toEqual({ rows: [{ ...row, big: '2' }], rowCount: 1, command: 'SELECT' });
  });

  test('rejects with its errors, and rolls a multi-statement query back', async () => {
    const [result] = await probe(async ({ pool }) => {
      const error = await pool.query('INSERT INTO items VALUES (1); INSERT INTO items VALUES (1)').catch((e) => e);
      const { code, constraint, detail, table } = error;
      const { rows } = await pool.query('SELECT id FROM items');
      return { isDatabaseError: error instanceof pg.DatabaseError, code, constraint, detail, table, rows };
    });
    expect(result).toEqual({
      isDatabaseError: true,
      code: '23505',
      constraint: 'items_pkey',
      detail: 'Key (id)=(1) already exists.',
      table: 'items',
      rows: [],
    });
  });

  test('a client that the program creates itself is another session, and can listen', async () => {
    const [result] = await probe(async ({ pool, connectionString }) => {
      const client = new pg.Client({ connectionString });
      const payloads: unknown[] = [];
      client.on('notification', ({ payload }) => payloads.push(payload));
      await client.connect();
      await client.query('LISTEN items');
      await pool.query("NOTIFY items, 'first'");
      await client.query('UNLISTEN items');
      await pool.query("NOTIFY items, 'second'");
      await client.query('BEGIN; INSERT INTO items VALUES (1)');
      const { rows } = await pool.query('SELECT id FROM items');
      await client.end();
      return { payloads, rows };
    });
    expect(result).toEqual({ payloads: ['first'], rows: [] });
  });

  test('a lost reply and a killed session end the connection', async () => {
    const steps = `[{ run: probe, fault: { sql: lost-reply } }, { kill-session: probe }, ${runToEnd}]`;
    const [errors] = await probe(async ({ pool }) => {
      const lost = await pool.query('SELECT 1').catch(({ message }) => message);
      await pool.query('SELECT 2');
      return [lost, await new Promise((resolve) => pool.on('error', (error) => resolve(Object(error).code)))];
    }, steps);
    expect(errors).toEqual(['Connection terminated unexpectedly', '57P01']);
  });
});
