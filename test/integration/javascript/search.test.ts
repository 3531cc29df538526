import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kysely, PostgresDialect } from 'kysely';
import type { Pool, PoolClient } from 'pg';
import { describe, expect, test } from 'vitest';
import { type Endpoint, exploreScenario, type Handler, type IncomingRecord, type Poller } from '../../../src/index.ts';
import { charges, held, jobs, outbox, search, violated } from '../../support/modules/scenarios.ts';

interface Charge {
  readonly event_id: string;
  readonly customer: string;
  readonly amount: number;
}

const counter = 'counter-matches-events';
const markSql = 'INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING';
const addSql = 'UPDATE accounts SET balance = balance + $1 WHERE customer = $2';

async function inTransaction(pool: Pool, work: (client: PoolClient) => Promise<unknown>): Promise<void> {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    await work(client);
    await client.query('COMMIT');
  } catch (error) {
    await client.query('ROLLBACK').catch(() => {});
    throw error;
  } finally {
    client.release();
  }
}

function charge(pool: Pool, { event_id, customer, amount }: Charge, usesPool = false): Promise<void> {
  return inTransaction(pool, async (client) => {
    const { rowCount } = await client.query(markSql, [event_id]);
    if (rowCount) await (usesPool ? pool : client).query(addSql, [amount, customer]);
  });
}

describe('node-postgres', () => {
  const createHandler =
    (usesPool: boolean): Handler<Charge> =>
    ({ pool }) =>
    async (record) => {
      await charge(pool, record.value, usesPool);
      await record.commitOffset();
    };

  test('an inbox holds', async () => {
    expect(await search(charges, { billing: createHandler(false) })).toEqual(held);
  });

  test('pool.query inside a transaction charges twice', async () => {
    expect(await search(charges, { billing: createHandler(true) })).toEqual(violated(1, counter));
  });

  test('the report names the lines of the source, and the results of their statements', async () => {
    const options = { programs: { billing: createHandler(true) }, faults: ['lost-request'] } as const;
    const { text } = await exploreScenario({ yaml: charges }, { ...options, quick: true });
    expect(text.replace(/\s+/g, ' ')).toContain(
      'INSERT INTO inbox (search.test.ts:35) → 1 row, UPDATE accounts (search.test.ts:36) → 1 row',
    );
    expect(text).toMatch(/search\.test\.ts:35 INSERT/);
  });

  test('a real server gives the same verdicts', { tags: 'slow' }, async () => {
    const options = { postgres: 'local', faults: ['crash-after'] } as const;
    const oneCharge = charges.replace(/.*partition: 1,.*\n/, '');
    expect(await search(oneCharge, { billing: createHandler(false) }, options)).toEqual(held);
    expect(await search(oneCharge, { billing: createHandler(true) }, options)).toEqual(violated(1, counter));
  });
});

describe('Kysely', { tags: 'slow' }, () => {
  interface Tables {
    inbox: { event_id: string };
    accounts: { customer: string; balance: number };
  }

  const createHandler =
    (locksRow: boolean): Handler<Charge> =>
    ({ pool }) => {
      const database = new Kysely<Tables>({ dialect: new PostgresDialect({ pool }) });
      return async ({ value: { event_id, amount }, commitOffset }) => {
        await database.transaction().execute(async (tx) => {
          const mark = tx.insertInto('inbox').values({ event_id }).returning('event_id');
          if (!(await mark.onConflict((conflict) => conflict.doNothing()).executeTakeFirst())) return;
          const read = tx.selectFrom('accounts').select('balance');
          const { balance } = await (locksRow ? read.forUpdate() : read).executeTakeFirstOrThrow();
          await tx
            .updateTable('accounts')
            .set({ balance: balance + amount })
            .execute();
        });
        await commitOffset();
      };
    };
  const options = { processes: 2, faults: [] };

  test('FOR UPDATE holds with two instances', async () => {
    expect(await search(charges, { billing: createHandler(true) }, options)).toEqual(held);
  });

  test('a plain read loses an update', async () => {
    expect(await search(charges, { billing: createHandler(false) }, options)).toEqual(violated(0, counter));
  });
});

describe('memory', () => {
  const onePartition = charges.replace('partition: 1,', 'partition: 0,');
  const createBatcher =
    (commitsEarly: boolean): Handler<Charge> =>
    ({ pool, onShutdown }) => {
      const batch: IncomingRecord<Charge>[] = [];
      let flushing: Promise<void> | null = null;
      const writeBatch = async () => {
        const records = [...batch];
        for (const { value } of records) await charge(pool, value);
        if (!commitsEarly) await records.at(-1)?.commitOffset();
        batch.splice(0, records.length);
      };
      const flush = async () => {
        flushing ??= writeBatch().catch(() => {});
        await flushing;
        flushing = null;
      };
      let ticks = 0;
      setInterval(() => (++ticks % 5 === 0 ? flush() : null), 1000);
      onShutdown(flush);
      return async (record) => {
        batch.push(record);
        if (commitsEarly) await record.commitOffset();
      };
    };

  test('a batch that commits after its flush holds', { tags: 'slow' }, async () => {
    expect(await search(onePartition, { billing: createBatcher(false) })).toEqual(held);
  });

  test('a batch that commits first survives a shutdown, but not a crash', { tags: 'slow' }, async () => {
    const programs = { billing: createBatcher(true) };
    expect(await search(onePartition, programs, { faults: ['shutdown'] })).toEqual(held);
    expect(await search(onePartition, programs)).toEqual(violated(1, counter));
  });

  const createCache =
    (fillsEarly: boolean): Handler<Charge> =>
    ({ pool }) => {
      const seen = new Set<string>();
      return async ({ value, commitOffset }) => {
        const isNew = !seen.has(value.event_id);
        if (fillsEarly) seen.add(value.event_id);
        if (isNew) await charge(pool, value);
        seen.add(value.event_id);
        await commitOffset();
      };
    };

  test('states that differ only in memory are not merged', async () => {
    expect(await search(charges, { billing: createCache(false) })).toEqual(held);
    expect(await search(charges, { billing: createCache(true) })).toEqual(violated(1, counter));
  });
});

describe('concurrency within a process', () => {
  test('Promise.all interleaves in an order that a plain run does not take', async () => {
    const billing: Handler<Charge> =
      ({ pool }) =>
      async ({ value, commitOffset }) => {
        const { rowCount } = await pool.query(markSql, [value.event_id]);
        const { rows } = await pool.query('SELECT balance FROM accounts');
        const write = (amount: number) => pool.query('UPDATE accounts SET balance = $1', [rows[0].balance + amount]);
        if (rowCount) await Promise.all([write(0), write(value.amount)]);
        await commitOffset();
      };
    expect(await search(charges, { billing }, { faults: [] })).toEqual(violated(0, counter));
  });

  test('a timer fires while an operation is in progress', async () => {
    const billing: Handler<Charge> =
      ({ pool }) =>
      async ({ value, commitOffset }) => {
        const add = () => pool.query(addSql, [value.amount, value.customer]);
        const retry = setTimeout(add, 5000);
        await add();
        clearTimeout(retry);
        await commitOffset();
      };
    expect(await search(charges, { billing }, { faults: [] })).toEqual(held);
    // Without a hook, no shutdown is injected. The slow operation uses the one fault that is allowed.
    expect(await search(charges, { billing }, { faults: ['shutdown'] })).toEqual(violated(1, counter));
  });
});

describe('a lease', () => {
  const lease = "locked_until = now() + interval '30 seconds'";
  const claimSql = `UPDATE jobs SET owner = $1, ${lease} WHERE NOT done AND (owner IS NULL OR locked_until < now())`;
  const finishSql = 'WITH job AS (UPDATE jobs SET done = true) INSERT INTO reports VALUES (1)';
  const createWorker =
    ({ heartbeatMilliseconds = 20_000, stopsAfterError = true }): Poller =>
    async ({ pool }) => {
      const owner = randomUUID();
      const extend = () => pool.query(`UPDATE jobs SET ${lease} WHERE owner = $1`, [owner]).catch(() => {});
      for (;;) {
        let heartbeat: NodeJS.Timeout | undefined;
        try {
          if ((await pool.query(claimSql, [owner])).rowCount) {
            heartbeat = setInterval(extend, heartbeatMilliseconds);
            await sleep(45_000);
            await pool.query(finishSql);
            clearInterval(heartbeat);
          }
        } catch {
          if (stopsAfterError) clearInterval(heartbeat);
        }
        await sleep(7000);
      }
    };
  const races = { processes: 2, faults: [] };
  const faults = { faults: ['crash-before', 'lost-request'] } as const;

  test('a heartbeat keeps it during long work', { tags: 'slow' }, async () => {
    expect(await search(jobs, { worker: createWorker({ heartbeatMilliseconds: 11_000 }) }, races)).toEqual(held);
  });

  test('a heartbeat that is too slow lets a second worker take the job', { tags: 'slow' }, async () => {
    const worker = createWorker({ heartbeatMilliseconds: 40_000 });
    expect(await search(jobs, { worker }, races)).toEqual(violated(0, 'one-report'));
  });

  test('a job is finished after a fault, once its lease has expired', { tags: 'slow' }, async () => {
    expect(await search(jobs, { worker: createWorker({}) }, faults)).toEqual(held);
  });

  test('a heartbeat that outlives its work keeps the job forever', { tags: 'slow' }, async () => {
    const worker = createWorker({ stopsAfterError: false });
    expect(await search(jobs, { worker }, faults)).toEqual(violated(1, 'all-done'));
  });
});

describe('an outbox', () => {
  const orderApi: Endpoint<{ id: string }> =
    ({ pool }) =>
    async ({ id }) => {
      await inTransaction(pool, async (client) => {
        await client.query('INSERT INTO orders VALUES ($1)', [id]);
        await client.query('INSERT INTO outbox VALUES ($1)', [id]);
        await client.query('NOTIFY outbox');
      });
      return { status: 201, body: { id } };
    };

  const relay: Poller =
    ({ pool, send }) =>
    async () => {
      for (const value of (await pool.query('SELECT event_id FROM outbox WHERE NOT sent')).rows) {
        await send({ value });
        await pool.query('UPDATE outbox SET sent = true WHERE event_id = $1', [value.event_id]);
      }
    };

  const createListener =
    (listensFirst: boolean): Poller =>
    async (context) => {
      const publish = (await relay(context)) as () => Promise<void>;
      const client = await context.pool.connect();
      client.on('notification', publish);
      if (listensFirst) await client.query('LISTEN outbox');
      await publish();
      if (!listensFirst) await client.query('LISTEN outbox');
    };

  test('a relay that polls holds', async () => {
    expect(await search(outbox, { orderApi, relay })).toEqual(held);
  });

  test('a shutdown right after the start runs the hook, in the replay too', { tags: 'slow' }, async () => {
    const hasty: Poller = (context) => {
      context.onShutdown(() => context.pool.query("INSERT INTO orders VALUES ('lost')"));
      return relay(context);
    };
    expect(await search(outbox, { orderApi, relay: hasty }, { faults: ['shutdown'] })).toEqual(
      violated(1, 'has-event'),
    );
  });

  test('a relay must listen before it reads', async () => {
    expect(await search(outbox, { orderApi, relay: createListener(true) }, { faults: [] })).toEqual(held);
    expect(await search(outbox, { orderApi, relay: createListener(false) }, { faults: [] })).toEqual(
      violated(0, 'has-event'),
    );
  });
});
