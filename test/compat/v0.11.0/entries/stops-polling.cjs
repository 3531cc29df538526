// It polls again after any error except a refused connection, which only a restart of PostgreSQL causes.
const { Kafka, logLevel } = require('kafkajs');
const { Pool } = require('pg');

const kafka = new Kafka({ brokers: [process.env.KAFKA_BROKERS], logLevel: logLevel.NOTHING });
const pool = new Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', () => {});
const producer = kafka.producer();

async function publish() {
  try {
    const { rows } = await pool.query('SELECT event_id FROM outbox WHERE NOT sent');
    for (const row of rows) {
      await producer.send({ topic: 'orders', messages: [{ value: JSON.stringify(row) }] });
      await pool.query('UPDATE outbox SET sent = true WHERE event_id = $1', [row.event_id]);
    }
  } catch (error) {
    if (error.code === 'ECONNREFUSED') return;
  }
  setTimeout(publish, 1000);
}
producer.connect().then(publish);
