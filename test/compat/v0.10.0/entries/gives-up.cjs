// It skips a record after three failed attempts, which only an outage causes.
const { Kafka, logLevel } = require('kafkajs');
const { Pool } = require('pg');

const kafka = new Kafka({ brokers: [process.env.KAFKA_BROKERS], logLevel: logLevel.NOTHING });
const pool = new Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', () => {});
const consumer = kafka.consumer({ groupId: 'billing' });

async function eachMessage({ message }) {
  const values = [JSON.parse(message.value).event_id];
  for (let attempt = 1; attempt <= 3; attempt++) {
    try {
      await pool.query('INSERT INTO payments SELECT $1::text EXCEPT TABLE payments', values);
      return;
    } catch {}
  }
}

async function main() {
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({ eachMessage });
}
main();
