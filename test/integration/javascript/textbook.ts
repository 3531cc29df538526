// The textbook designs, as a user of node-postgres would write them. Each key names the scenario that it runs in.

import { setTimeout as sleep } from 'node:timers/promises';
import type pg from 'pg';
import type { Endpoint, Handler, Poller, ProgramContext, Programs } from '../../../src/index.ts';

type Order = { readonly event_id: string; readonly customer: string; readonly amount: number };
type Work = (client: pg.PoolClient, order: Order) => Promise<unknown>;

async function applyOnce({ pool }: ProgramContext, order: Order, work: Work): Promise<void> {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const { rowCount } = await client.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [order.event_id]);
    if (rowCount) await work(client, order);
    await client.query('COMMIT');
  } catch (error) {
    await client.query('ROLLBACK').catch(() => {});
    throw error;
  } finally {
    client.release();
  }
}

function consume(handle: (context: ProgramContext, order: Order) => Promise<unknown>): Programs {
  const billing: Handler = (context) => async (record) => {
    await handle(context, record.value as Order);
    await record.commitOffset();
  };
  return { billing };
}

function acceptAndPoll(table: string, poll: (context: ProgramContext) => Promise<void>): Programs {
  const api: Endpoint = (context) => async (request) => {
    await context.pool.query(`INSERT INTO ${table} (event_id) VALUES ($1) ON CONFLICT DO NOTHING`, [request.event_id]);
    return { status: 201 };
  };
  const worker: Poller = async (context) => {
    for (;;) {
      await poll(context).catch(console.error);
      await sleep(5000);
    }
  };
  return { api, worker };
}

const insertSql = 'INSERT INTO payments VALUES ($1)';
const pay: Work = (client, order) => client.query(insertSql, [order.event_id]);

const commitsFirst: Handler = (context) => async (record) => {
  await record.commitOffset();
  await applyOnce(context, record.value as Order, pay);
};

const expiringInbox = (retention: string) =>
  consume(async (context, order) => {
    await applyOnce(context, order, pay);
    await context.pool.query(`DELETE FROM inbox WHERE at < now() - interval '${retention}'`);
  });

const chargeWithKey = (createKey: (order: Order) => string) =>
  consume((context, order) =>
    applyOnce(context, order, () => context.effect('charge', order.event_id, { key: createKey(order) })),
  );

const relay = (filter: string) =>
  acceptAndPoll('outbox', async ({ pool, send }) => {
    const { rows } = await pool.query(`SELECT id, event_id FROM outbox WHERE NOT sent ${filter} ORDER BY id`);
    try {
      for (const row of rows) {
        await send({ topic: 'orders', value: row });
        await pool.query('UPDATE outbox SET sent = true WHERE id = $1', [row.id]);
      }
    } catch {
      await pool.query('UPDATE outbox SET tries = tries + 1 WHERE NOT sent');
    }
  });

const leaseWorker = (fence: string) =>
  acceptAndPoll('jobs', async ({ pool }) => {
    const { rows } = await pool.query(`UPDATE jobs SET lease = now() + interval '30s'
      WHERE NOT done AND (lease IS NULL OR lease < now()) RETURNING event_id`);
    const finishSql = `WITH finished AS (UPDATE jobs SET done = true WHERE event_id = $1 ${fence} RETURNING event_id)
      INSERT INTO results SELECT event_id FROM finished`;
    for (const job of rows) await pool.query(finishSql, [job.event_id]);
  });

export const textbookModules: Readonly<Record<string, Programs>> = {
  'no-inbox.wrong': consume(({ pool }, order) => pool.query(insertSql, [order.event_id])),
  'offset-first.wrong': { billing: commitsFirst },
  'check-then-insert.wrong': consume(async ({ pool }, order) => {
    const { rowCount } = await pool.query('SELECT 1 FROM payments WHERE event_id = $1', [order.event_id]);
    if (!rowCount) await pool.query(insertSql, [order.event_id]);
  }),
  'inbox.right': consume((context, order) => applyOnce(context, order, pay)),
  'inbox-ttl.wrong': expiringInbox('10 minutes'),
  'inbox-ttl.right': expiringInbox('30 days'),
  'key-with-time.wrong': chargeWithKey((order) => `${order.event_id}-${Date.now()}`),
  'key-with-time.right': chargeWithKey((order) => order.event_id),
  'lost-update.wrong': consume((context, order) =>
    applyOnce(context, order, async (client, { customer, amount }) => {
      const { rows } = await client.query('SELECT balance FROM accounts WHERE customer = $1', [customer]);
      await client.query('UPDATE accounts SET balance = $2 WHERE customer = $1', [customer, rows[0].balance + amount]);
    }),
  ),
  'lost-update.right': consume((context, order) =>
    applyOnce(context, order, (client, { customer, amount }) =>
      client.query('UPDATE accounts SET balance = balance + $2 WHERE customer = $1', [customer, amount]),
    ),
  ),
  'gives-up.wrong': relay('AND tries < 5'),
  'gives-up.right': relay(''),
  'lease.wrong': leaseWorker(''),
  'lease.right': leaseWorker('AND NOT done'),
};
