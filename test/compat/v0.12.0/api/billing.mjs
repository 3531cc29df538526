// Charges each Avro order through an API, with an idempotency key.
import { SchemaRegistry } from '@kafkajs/confluent-schema-registry';
import { Kafka } from 'kafkajs';
import pg from 'pg';

const registry = new SchemaRegistry({ host: process.env.REGISTRY_URL });
const pool = new pg.Pool({ connectionString: process.env.BILLING_DSN, max: 1 });
pool.on('error', console.error);

async function eachMessage({ message }) {
  const order = await registry.decode(message.value);
  const response = await fetch(`${process.env.BANK_URL}/charges`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': order.id },
    body: JSON.stringify(order),
    signal: AbortSignal.timeout(2000),
  });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  const charge = await response.json();
  const row = [order.id, charge.id, charge.amount];
  await pool.query('INSERT INTO payments VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', row);
}

const consumer = new Kafka({ brokers: process.env.KAFKA_BROKERS.split(',') }).consumer({ groupId: 'billing' });
await pool.query('SELECT 1');
await consumer.connect();
await consumer.subscribe({ topic: 'orders', fromBeginning: true });
await consumer.run({ eachMessage });
