// A correct consumer that charges each order through an API, with an idempotency key and a timeout of 10 s.
import { Kafka } from 'kafkajs';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', console.error);

async function charge({ id, amount }) {
  const { ok, status } = await fetch(`${process.env.BANK_URL}/charges`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': id },
    body: JSON.stringify({ id, amount }),
    signal: AbortSignal.timeout(10_000),
  });
  if (status === 429 || status >= 500) throw new Error(`HTTP ${status}`);
  return ok ? 'paid' : 'declined';
}

async function eachMessage({ message }) {
  try {
    const order = JSON.parse(message.value);
    if (!order?.id) throw new SyntaxError('not an order');
    const row = [order.id, order.amount, await charge(order)];
    await pool.query('INSERT INTO payments VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', row);
  } catch (error) {
    const isBadData = error instanceof SyntaxError || /^22\d{3}$/.test(error.code);
    if (!isBadData) throw error;
    await pool.query('INSERT INTO rejected VALUES ($1) ON CONFLICT DO NOTHING', [String(message.value)]);
  }
}

const consumer = new Kafka({ brokers: process.env.KAFKA_BROKERS.split(',') }).consumer({ groupId: 'billing' });
consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || process.exit(1));
await pool.query('SELECT 1');
await consumer.connect();
await consumer.subscribe({ topic: 'orders', fromBeginning: true });
await consumer.run({ eachMessage });
