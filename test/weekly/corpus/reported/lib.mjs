// Plumbing for the Node services: database, inbox, outbox, Kafka and HTTP.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { kafkajs, pg } from '../../../support/services/drivers.cjs';

export { sleep };
export const FIXED = process.env.FIXED === '1';
export const log = (error) => console.error(error?.message ?? error);

const pool = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  connectionTimeoutMillis: 5000,
  query_timeout: 10000,
  idle_in_transaction_session_timeout: 10000,
});
pool.on('error', log);
pool.on('connect', (client) => client.on('error', log));

const kafka = new kafkajs.Kafka({
  brokers: process.env.KAFKA_BROKERS.split(','),
  logLevel: kafkajs.logLevel.ERROR,
  requestTimeout: 15000,
  retry: { initialRetryTime: 200, maxRetryTime: 2000, retries: 3 },
});

/** Calls work until it succeeds. */
export async function retry(work, between = () => {}) {
  for (;;) {
    try {
      return await work();
    } catch (error) {
      log(error);
    }
    await sleep(200);
    await between();
  }
}

/** Calls work every 200 ms, whatever became of the last call. */
export async function poll(work) {
  for (;;) {
    await work().catch(log);
    await sleep(200);
  }
}

export async function transaction(work) {
  const db = await pool.connect();
  try {
    await db.query('BEGIN');
    const result = await work(db);
    await db.query('COMMIT');
    db.release();
    return result;
  } catch (error) {
    // Closing the connection rolls back, also when its state is unknown.
    db.release(true);
    throw error;
  }
}

/** Records the event in the inbox, and says whether it is new. */
export async function firstTime(db, eventId) {
  const { rowCount } = await db.query('INSERT INTO inbox (event_id) VALUES ($1) ON CONFLICT DO NOTHING', [eventId]);
  return rowCount === 1;
}

export function enqueue(db, topic, key, event) {
  return db.query('INSERT INTO outbox (topic, key, payload) VALUES ($1, $2, $3)', [topic, key, event]);
}

let producer;
export async function publish({ topic, key, payload }) {
  producer ??= kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
  const current = producer;
  try {
    await current.connect();
    await current.send({ topic, acks: -1, messages: [{ key, value: JSON.stringify(payload) }] });
  } catch (error) {
    if (producer === current) producer = undefined;
    current.disconnect().catch(log);
    throw error;
  }
}

/** Posts to an HTTP peer, which drops repeats by their key. */
export async function post(url, idempotencyKey, body) {
  const response = await fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': idempotencyKey },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(5000),
  });
  await response.arrayBuffer();
  if (!response.ok) throw new Error(`${url} answered ${response.status}`);
}

/** Lets one copy at a time send the outbox, until the transaction ends. */
export async function leadRelay(db) {
  const { rows } = await db.query('SELECT pg_try_advisory_xact_lock(1) AS leader');
  return rows[0].leader;
}

/** Delivers the outbox row by row, oldest first. */
export function relay(deliver = publish) {
  const sendOldest = async (db) => {
    if (!(await leadRelay(db))) return false;
    const { rows } = await db.query('SELECT * FROM outbox WHERE sent_at IS NULL ORDER BY id LIMIT 1');
    if (rows.length === 0) return false;
    await deliver(rows[0], db);
    await db.query('UPDATE outbox SET sent_at = now() WHERE id = $1', [rows[0].id]);
    return true;
  };
  return poll(async () => {
    while (await transaction(sendOldest));
  });
}

/** Gives the event of a record, or nothing if it can never be read. */
export function decode(message) {
  try {
    const event = JSON.parse(message.value);
    if (event.event_id) return event;
  } catch (error) {
    log(error);
  }
  log(`skipping the unreadable record at offset ${message.offset}`);
}

/** Keeps a subscribed consumer alive. start is called for each new consumer, and runs it. */
export function keepConsumer(groupId, topic, start) {
  return poll(async () => {
    const consumer = kafka.consumer({
      groupId,
      sessionTimeout: 6000,
      rebalanceTimeout: 10000,
      heartbeatInterval: 1000,
      maxWaitTimeInMs: 200,
      retry: { initialRetryTime: 200, maxRetryTime: 2000, retries: 3, restartOnFailure: async () => false },
    });
    const crashed = new Promise((resolve) => consumer.on(consumer.events.CRASH, resolve));
    try {
      await consumer.connect();
      await consumer.subscribe({ topic, fromBeginning: true });
      await start(consumer);
      await crashed;
    } finally {
      await consumer.disconnect();
    }
  });
}

/** Handles each event in a transaction. Its offset is committed afterwards. */
export function consume(groupId, topic, handle) {
  return keepConsumer(groupId, topic, (consumer) =>
    consumer.run({
      eachMessage: async ({ message, heartbeat }) => {
        const event = decode(message);
        if (event) await retry(() => transaction((db) => handle(db, event)), heartbeat);
      },
    }),
  );
}

/** Serves POST routes by path. A route may return a status; an error becomes 503. */
export function serve(routes) {
  createServer(async (request, response) => {
    const answer = (status) => response.writeHead(status, { 'content-type': 'application/json' }).end('{}');
    const route = request.method === 'POST' && routes[request.url];
    if (!route) return answer(404);
    const body = await json(request).catch(log);
    if (!body) return answer(400);
    try {
      answer((await route(body)) ?? 200);
    } catch (error) {
      log(error);
      answer(503);
    }
  }).listen(Number(process.env.PORT), '127.0.0.1');
}

await retry(() => pool.query('SELECT 1'));
