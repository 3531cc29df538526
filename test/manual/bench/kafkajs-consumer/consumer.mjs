// A correct consumer with an inbox, a table for poison records, and the default settings of kafkajs.
import { Kafka } from 'kafkajs';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', console.error);

const creditOnce = `WITH claimed AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING id)
  INSERT INTO accounts SELECT $2, $3 FROM claimed
  ON CONFLICT (name) DO UPDATE SET balance = accounts.balance + excluded.balance`;

async function eachMessage({ message }) {
  try {
    const { id, account, amount } = JSON.parse(message.value);
    await pool.query(creditOnce, [id, account, amount]);
  } catch (error) {
    const isBadData = error instanceof SyntaxError || /^22/.test(error.code);
    if (!isBadData) throw error;
    await pool.query('INSERT INTO rejected VALUES ($1) ON CONFLICT DO NOTHING', [String(message.value)]);
  }
}

const consumer = new Kafka({ brokers: process.env.KAFKA_BROKERS.split(',') }).consumer({ groupId: 'accounts' });
consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || process.exit(1));
await pool.query('SELECT 1');
await consumer.connect();
await consumer.subscribe({ topic: 'payments', fromBeginning: true });
await consumer.run({ eachMessage });
