// Plumbing shared by all services.

import { randomBytes } from 'node:crypto';
import http from 'node:http';
import { kafkajs, pg } from '../../../../support/services/drivers.cjs';

export { randomUUID as uuid } from 'node:crypto';
export const sleep = (ms) => new Promise((r) => setTimeout(r, ms));
export const log = (e) => console.error(e?.message ?? e);
export const traceparent = () => `00-${randomBytes(16).toString('hex')}-${randomBytes(8).toString('hex')}-01`;

const pool = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  max: 5,
  connectionTimeoutMillis: 5000,
  query_timeout: 10000,
});
pool.on('error', log);
pool.on('connect', (c) => c.on('error', log));

export const sql = async (text, args) => (await pool.query(text, args)).rows;

export async function tx(fn) {
  const c = await pool.connect();
  try {
    await c.query('BEGIN');
    const result = await fn(async (text, args) => (await c.query(text, args)).rows);
    await c.query('COMMIT');
    c.release();
    return result;
  } catch (e) {
    c.release(true); // closing the connection rolls back
    throw e;
  }
}

export async function forever(fn, between = async () => {}) {
  for (;;) {
    try {
      return await fn();
    } catch (e) {
      log(e);
    }
    await sleep(250);
    await between();
  }
}

const kafka = new kafkajs.Kafka({
  brokers: process.env.KAFKA_BROKERS.split(','),
  logLevel: kafkajs.logLevel.ERROR,
  retry: { initialRetryTime: 100, maxRetryTime: 1000, retries: 8 },
});

export async function producer() {
  const p = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
  await forever(() => p.connect());
  return async (topic, key, value, headers) => {
    await p.connect();
    await p.send({ topic, acks: -1, messages: [{ key: String(key), value: JSON.stringify(value), headers }] });
  };
}

export async function consume(groupId, topic, handler) {
  const c = kafka.consumer({ groupId, sessionTimeout: 6000, heartbeatInterval: 500, maxWaitTimeInMs: 100 });
  c.on(c.events.CRASH, ({ payload }) => {
    if (!payload.restart) {
      log(payload.error);
      process.exit(1);
    }
  });
  await forever(() => c.connect());
  await forever(() => c.subscribe({ topic, fromBeginning: true }));
  await c.run({
    eachMessage: ({ message, partition, heartbeat }) =>
      forever(() => handler(JSON.parse(message.value.toString()), { ...message, partition }), heartbeat),
  });
}

// routes: { 'POST /path': async (body, headers) => [status, json] }
export function serve(routes) {
  http
    .createServer(async (req, res) => {
      let status, json;
      try {
        const chunks = [];
        for await (const chunk of req) chunks.push(chunk);
        const route = routes[`${req.method} ${req.url}`];
        [status, json] = route ? await route(JSON.parse(Buffer.concat(chunks).toString()), req.headers) : [404, {}];
      } catch (e) {
        log(e);
        [status, json] = [e instanceof SyntaxError ? 400 : 503, { error: e.message }];
      }
      res.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(json));
    })
    .listen(Number(process.env.PORT), '127.0.0.1');
}

export async function poll(fn, ms = 250) {
  for (;;) {
    try {
      await fn();
    } catch (e) {
      log(e);
    }
    await sleep(ms);
  }
}

export async function call(method, path, body, headers = {}) {
  const res = await fetch(process.env.PEER_URL + path, {
    method,
    body: JSON.stringify(body),
    headers: { 'content-type': 'application/json', ...headers },
    signal: AbortSignal.timeout(3000),
  });
  const text = await res.text();
  if (!res.ok) throw Object.assign(new Error(`HTTP ${res.status}`), { status: res.status });
  return JSON.parse(text);
}

await forever(() => sql('SELECT 1'));
