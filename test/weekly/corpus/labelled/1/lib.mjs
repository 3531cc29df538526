// Shared plumbing: PostgreSQL, Kafka, HTTP and a poll loop.
import http from 'node:http';
import { kafkajs, pg } from '../../../../support/services/drivers.cjs';

export const sleep = (ms) => new Promise((r) => setTimeout(r, ms));
export const log = (where, e) => console.error(`${where}: ${e?.message ?? e}`);

pg.types.setTypeParser(1082, (v) => v); // dates stay text
export const pool = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  max: 5,
  connectionTimeoutMillis: 5000,
  query_timeout: 15000,
});
pool.on('error', (e) => log('pool', e));
pool.on('connect', (c) => c.on('error', (e) => log('connection', e)));
export const q = (sql, args) => pool.query(sql, args);

export async function retry(fn, times = Infinity) {
  for (let n = 1; ; n++) {
    try {
      return await fn();
    } catch (e) {
      if (n >= times) throw e;
      log('retry', e);
      await sleep(300);
    }
  }
}

export async function tx(fn) {
  const c = await pool.connect();
  let broken = false;
  try {
    await c.query('BEGIN');
    const result = await fn((sql, args) => c.query(sql, args));
    await c.query('COMMIT');
    return result;
  } catch (e) {
    broken = true;
    await c.query('ROLLBACK').catch(() => {});
    throw e;
  } finally {
    c.release(broken);
  }
}

const kafka = new kafkajs.Kafka({
  brokers: process.env.KAFKA_BROKERS.split(','),
  logLevel: kafkajs.logLevel.ERROR,
  retry: { initialRetryTime: 100, maxRetryTime: 1000, retries: 8 },
});

export async function consume(groupId, topics, handler) {
  const c = kafka.consumer({ groupId, sessionTimeout: 6000, heartbeatInterval: 500, maxWaitTimeInMs: 100 });
  c.on(c.events.CRASH, ({ payload }) => {
    if (!payload.restart) {
      log('consumer', payload.error);
      process.exit(1);
    }
  });
  await retry(() => c.connect());
  await retry(() => c.subscribe({ topics: [topics].flat(), fromBeginning: true }));
  await c.run({
    eachMessage: async ({ topic, partition, message, heartbeat }) => {
      const headers = Object.fromEntries(Object.entries(message.headers ?? {}).map(([k, v]) => [k, String(v)]));
      for (;;) {
        try {
          return await handler(JSON.parse(message.value), { topic, partition, offset: message.offset, headers });
        } catch (e) {
          log(topic, e);
          await sleep(300);
          await heartbeat().catch(() => {});
        }
      }
    },
  });
}

export async function producer() {
  const p = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
  await retry(() => p.connect());
  return (topic, key, value, headers) =>
    p.send({ topic, acks: -1, messages: [{ key: String(key), value: JSON.stringify(value), headers }] });
}

// routes: { 'POST /path': async (body, headers) => [status, json] }
export function serve(routes) {
  http
    .createServer(async (req, res) => {
      let status = 404,
        json = { error: 'not found' };
      try {
        const chunks = [];
        for await (const chunk of req) chunks.push(chunk);
        const route = routes[`${req.method} ${req.url}`];
        if (route) [status, json] = await route(JSON.parse(Buffer.concat(chunks).toString() || '{}'), req.headers);
      } catch (e) {
        log(req.url, e);
        status = 503;
        json = { error: 'try again' };
      }
      res.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(json));
    })
    .listen(Number(process.env.PORT), '127.0.0.1');
}

export const request = (url, body, headers = {}, method = 'POST') =>
  fetch(url, {
    method,
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(4000),
  });

export async function call(url, body, headers, method) {
  const res = await request(url, body, headers, method);
  const text = await res.text();
  if (!res.ok) throw Object.assign(new Error(`HTTP ${res.status}`), { status: res.status });
  return JSON.parse(text);
}

export function poll(fn, ms = 300) {
  (async () => {
    for (;;) {
      try {
        await fn();
      } catch (e) {
        log('poll', e);
      }
      await sleep(ms);
    }
  })();
}

await retry(() => q('SELECT 1'));
