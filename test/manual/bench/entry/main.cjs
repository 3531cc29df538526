const { Kafka, logLevel } = require('kafkajs');
const { Pool } = require('pg');
const { charge } = require('./db.cjs');

const pool = new Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', () => {});
pool.on('connect', (client) => client.on('error', () => {}));

const kafka = new Kafka({ brokers: [process.env.KAFKA_BROKERS], logLevel: logLevel.NOTHING });
const consumer = kafka.consumer({ groupId: 'billing' });

async function main() {
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({ eachMessage: ({ message }) => charge(pool, JSON.parse(message.value)) });
}

main();
