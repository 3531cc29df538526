// Reads Avro orders, and sends each customer's total as an Avro invoice through an outbox: node billing.mjs [fixed]
//
// The bug: the order and its invoice commit separately, so after a redelivery, the invoice counts the order twice.
import { readFileSync } from 'node:fs';
import { SchemaRegistry } from '@kafkajs/confluent-schema-registry';
import { pool } from '../database.mjs';
import { connectProducer, kafka, sendRecord } from '../kafka.mjs';
import { every, logError, retrying } from '../loops.mjs';

const isFixed = process.argv[2] === 'fixed';
const registry = new SchemaRegistry({ host: process.env.SCHEMA_REGISTRY_URL, auth: { username: 'a', password: 'b' } });
const schema = readFileSync(new URL('invoice.avsc', import.meta.url), 'utf8');
const { id: schemaId } = await registry.register({ type: 'AVRO', schema }, { subject: 'invoices-value' });

async function bill({ id, customer, price }) {
  const sum = 'SELECT coalesce(sum(cents), 0) AS earlier FROM orders WHERE customer = $1 AND id <> $2';
  const { rows } = await pool.query(sum, [customer, isFixed ? id : '']);
  const insert = 'INSERT INTO orders (id, customer, cents) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING';
  await pool.query(insert, [id, customer, price.cents]);
  const total = Number(rows[0].earlier) + price.cents;
  const payload = await registry.encode(schemaId, {
    event_id: `invoice-${id}`,
    customer,
    total,
    issued_at: Date.now(),
  });
  await pool.query('INSERT INTO outbox (id, payload) VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, payload]);
}

await pool.query('SELECT 1');
await connectProducer();
every(50, async () => {
  for (const { id, payload } of (await pool.query('SELECT * FROM outbox WHERE NOT is_sent ORDER BY seq')).rows) {
    await sendRecord('invoices', { key: id, value: payload });
    await pool.query('UPDATE outbox SET is_sent = true WHERE id = $1', [id]);
  }
});

const consumer = kafka.consumer({ groupId: 'billing', heartbeatInterval: 300, maxWaitTimeInMs: 100 });
await consumer.connect();
await consumer.subscribe({ topic: 'orders', fromBeginning: true });
await consumer.run({
  async eachMessage({ message }) {
    const order = await registry.decode(message.value).catch(logError);
    if (order) await retrying(() => bill(order));
  },
});
