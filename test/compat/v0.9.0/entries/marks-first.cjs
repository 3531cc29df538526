// It marks an event as sent before it sends it.
const { Kafka, logLevel } = require('kafkajs');
const { Pool } = require('pg');

const kafka = new Kafka({ brokers: [process.env.KAFKA_BROKERS], logLevel: logLevel.NOTHING });
const pool = new Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', () => {});
const producer = kafka.producer();

async function publish() {
  const { rows } = await pool.query('UPDATE outbox SET sent = true WHERE NOT sent RETURNING event_id');
  for (const row of rows) await producer.send({ topic: 'orders', messages: [{ value: JSON.stringify(row) }] });
  setTimeout(publish, 1000);
}
producer.connect().then(publish);
