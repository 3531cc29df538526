// It stores every delivery.
const { Kafka, logLevel } = require('kafkajs');
const { Pool } = require('pg');

const kafka = new Kafka({ brokers: [process.env.KAFKA_BROKERS], logLevel: logLevel.NOTHING });
const pool = new Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', () => {});
const consumer = kafka.consumer({ groupId: 'billing' });

async function eachMessage({ message }) {
  await pool.query('INSERT INTO payments VALUES ($1)', [JSON.parse(message.value).event_id]);
}

async function main() {
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({ eachMessage });
}
main();
