// With BUG, there is no inbox.

const { Kafka } = require('kafkajs');
const { Pool } = require('pg');

const pool = new Pool({ connectionString: process.env.DATABASE_URL });
const consumer = new Kafka({ brokers: [process.env.KAFKA_BROKERS] }).consumer({ groupId: 'billing-server' });
const pay = 'INSERT INTO payments (event_id) VALUES ($1)';
const payOnce = `WITH added AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING event_id)
  INSERT INTO payments (event_id) SELECT event_id FROM added`;

async function main() {
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({
    eachMessage: ({ message }) => pool.query(process.env.BUG ? pay : payOnce, [JSON.parse(message.value).event_id]),
  });
}

main();
