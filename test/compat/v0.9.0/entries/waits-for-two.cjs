// It keeps a record in memory until a second one arrives, while kafkajs commits its offset.
const { Kafka, logLevel } = require('kafkajs');
const { Pool } = require('pg');

const kafka = new Kafka({ brokers: [process.env.KAFKA_BROKERS], logLevel: logLevel.NOTHING });
const pool = new Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', () => {});
const consumer = kafka.consumer({ groupId: 'billing' });
const buffer = [];

async function eachMessage({ message }) {
  buffer.push(JSON.parse(message.value).event_id);
  if (buffer.length < 2) return;
  await pool.query('INSERT INTO payments SELECT unnest($1::text[]) EXCEPT TABLE payments', [buffer.splice(0)]);
}

async function main() {
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({ eachMessage });
}
main();
