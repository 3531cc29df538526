// Both services split a transaction: shop commits an order before its event, and billing its inbox row before the payment.
//
//   node service.mjs shop|billing
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import kafkajs from 'kafkajs';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', console.error).on('connect', (client) => client.on('error', console.error));
const kafka = new kafkajs.Kafka({ brokers: process.env.KAFKA_BROKERS.split(','), logLevel: kafkajs.logLevel.ERROR });
const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });

const addEvent = (topic) => `INSERT INTO outbox (topic, payload)
  VALUES ('${topic}', jsonb_build_object('id', $1::text, 'amount', $2::int))`;

async function placeOrder({ id, amount }) {
  const { rowCount } = await pool.query('INSERT INTO orders VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, amount]);
  if (rowCount > 0) await pool.query(addEvent('orders'), [id, amount]);
}

async function pay({ id, amount }) {
  const { rowCount } = await pool.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [id]);
  if (rowCount === 0) return;
  await pool.query(`WITH paid AS (INSERT INTO payments VALUES ($1, $2)) ${addEvent('payments')}`, [id, amount]);
}

async function relay() {
  for (const { id, topic, payload } of (await pool.query('SELECT * FROM outbox ORDER BY id')).rows) {
    await producer.send({ topic, messages: [{ key: payload.id, value: JSON.stringify(payload) }] });
    await pool.query('DELETE FROM outbox WHERE id = $1', [id]);
  }
}

await producer.connect();
if (process.argv[2] === 'shop') {
  createServer(async (request, response) => {
    const stored = json(request).then(placeOrder);
    response.writeHead(await stored.then(() => 201, () => 500)).end();
  }).listen(Number(process.env.PORT), '127.0.0.1');
} else {
  const consumer = kafka.consumer({ groupId: 'billing', heartbeatInterval: 200, maxWaitTimeInMs: 100 });
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({ eachMessage: ({ message }) => pay(JSON.parse(message.value)) });
}
for (;;) {
  await sleep(100);
  await relay().catch(console.error);
}
