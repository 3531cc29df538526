// With BUG, a row is marked before it is published.

const { Kafka } = require('kafkajs');
const { Pool } = require('pg');

const pool = new Pool({ connectionString: process.env.DATABASE_URL });
const producer = new Kafka({ brokers: [process.env.KAFKA_BROKERS] }).producer();
const markAsSent = (row) => pool.query('UPDATE outbox SET sent = true WHERE event_id = $1', [row.event_id]);

async function main() {
  await producer.connect();
  for (;;) {
    const { rows } = await pool.query('SELECT event_id FROM outbox WHERE NOT sent');
    for (const row of rows) {
      if (process.env.BUG) await markAsSent(row);
      await producer.send({ topic: 'orders', messages: [{ value: JSON.stringify(row) }] });
      await markAsSent(row);
    }
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
}

main();
