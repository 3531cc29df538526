import http from 'node:http';
import { kafkajs, pg } from '../../../../support/services/drivers.cjs';

const { Kafka, logLevel, Partitioners } = kafkajs;

export const sleep = (ms) => new Promise((r) => setTimeout(r, ms));
const log = (where) => (e) => console.error(where, e?.message ?? e);

export const db = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 5, connectionTimeoutMillis: 5000 });
db.on('error', log('pool'));
db.on('connect', (c) => c.on('error', log('client')));
for (;;) {
  try {
    await db.query('SELECT 1');
    break;
  } catch (e) {
    log('start')(e);
    await sleep(300);
  }
}

export const one = async (c, sql, args) => (await c.query(sql, args)).rows[0];

export async function tx(fn) {
  const c = await db.connect();
  let broken = false;
  try {
    await c.query('BEGIN');
    const result = await fn(c);
    await c.query('COMMIT');
    return result;
  } catch (e) {
    await c.query('ROLLBACK').catch(() => {
      broken = true;
    });
    throw e;
  } finally {
    c.release(broken);
  }
}

const kafka = new Kafka({
  brokers: process.env.KAFKA_BROKERS.split(','),
  logLevel: logLevel.ERROR,
  retry: { initialRetryTime: 100, maxRetryTime: 1000, retries: 8 },
});

export async function consume(groupId, topic, handler) {
  const consumer = kafka.consumer({ groupId, sessionTimeout: 6000, heartbeatInterval: 500, maxWaitTimeInMs: 100 });
  consumer.on(consumer.events.CRASH, ({ payload }) => {
    if (!payload.restart) {
      log('crash')(payload.error);
      process.exit(1);
    }
  });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ partition, message, heartbeat }) => {
      const value = JSON.parse(message.value.toString());
      const headers = Object.fromEntries(Object.entries(message.headers ?? {}).map(([k, v]) => [k, String(v)]));
      for (;;) {
        try {
          return await handler(value, { topic, partition, offset: message.offset, headers });
        } catch (e) {
          log('handler')(e);
        }
        await sleep(300);
        await heartbeat();
      }
    },
  });
}

let producer;
export async function publish(topic, key, value, headers) {
  producer ??= kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  await producer.send({ topic, acks: -1, messages: [{ key: String(key), value: JSON.stringify(value), headers }] });
}

// routes: { 'POST /path': async (body, headers) => [status, json] }
export function serve(routes) {
  http
    .createServer(async (req, res) => {
      let status = 404,
        json = {};
      try {
        const chunks = [];
        for await (const chunk of req) chunks.push(chunk);
        const route = routes[`${req.method} ${req.url}`];
        if (route) [status, json] = await route(JSON.parse(Buffer.concat(chunks).toString() || '{}'), req.headers);
      } catch (e) {
        log('http')(e);
        [status, json] = [503, { error: 'try again' }];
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
      log('poll')(e);
    }
    await sleep(ms);
  }
}

export async function call(url, body, headers = {}, method = 'POST') {
  const res = await fetch(url, {
    method,
    headers: { 'content-type': 'application/json', ...headers },
    body: body === undefined ? undefined : JSON.stringify(body),
    signal: AbortSignal.timeout(1200),
  });
  const text = await res.text();
  if (!res.ok) throw Object.assign(new Error(`HTTP ${res.status}`), { status: res.status });
  return JSON.parse(text);
}
