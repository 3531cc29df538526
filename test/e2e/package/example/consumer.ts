import { Kafka, logLevel } from 'kafkajs';
import type { Pool } from 'pg';

export const schema = `
  CREATE TABLE inbox (event_id text PRIMARY KEY);
  CREATE TABLE payments (event_id text, amount integer)`;

const withoutInbox = 'INSERT INTO payments VALUES ($1, $2)';

// One statement is one transaction, so the inbox row and the payment commit together.
const withInbox = `
  WITH new_event AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING event_id)
  INSERT INTO payments SELECT event_id, $2 FROM new_event`;

/** Records a payment for each order. Run `INBOX=off npm test` to see the test find a duplicate. */
export async function startConsumer(brokers: string[], pool: Pool): Promise<AsyncDisposable> {
  const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING });
  const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 });
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({
    // If this throws, kafkajs delivers the record again.
    async eachMessage({ message }) {
      const { id, amount } = JSON.parse(String(message.value));
      await pool.query(process.env.INBOX === 'off' ? withoutInbox : withInbox, [id, amount]);
    },
  });
  return { [Symbol.asyncDispose]: () => consumer.disconnect() };
}
