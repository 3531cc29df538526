// An outbox relay with a timer that only reads a metric.
const { Kafka } = require('kafkajs');
const { Pool } = require('pg');

const pool = new Pool({ connectionString: process.env.DATABASE_URL });
const producer = new Kafka({ brokers: [process.env.KAFKA_BROKERS] }).producer();

const measure = () => pool.query('SELECT count(*) FROM outbox WHERE NOT sent').catch(console.error);
measure();
setInterval(measure, 5000);

async function publish() {
  const { rows } = await pool.query('SELECT event_id FROM outbox WHERE NOT sent ORDER BY event_id');
  if (rows.length === 0) return;
  await producer.send({ topic: 'orders', messages: rows.map((row) => ({ value: JSON.stringify(row) })) });
  const ids = rows.map((row) => row.event_id);
  await pool.query('UPDATE outbox SET sent = true, note = $2 WHERE event_id = ANY($1)', [ids, null]);
}

async function main() {
  await producer.connect();
  for (;;) {
    await publish().catch(console.error);
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
}

main();
