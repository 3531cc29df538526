// A service with two consumer groups, several topics and a dead-letter topic.

const { Kafka, logLevel } = require('kafkajs');
const { Pool } = require('pg');

const { GROUP = 'billing', PARKED = 'orders.dlq', PATTERN, CREATES } = process.env;
const kafka = new Kafka({ brokers: ['kafka.invalid:9092'], logLevel: logLevel.NOTHING });
const producer = kafka.producer();
const pool = new Pool({ host: 'postgres.invalid' });
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));

const send = (topic, value) => producer.send({ topic, messages: [{ value }] });

async function bill({ message }) {
  try {
    const { event_id: id } = JSON.parse(message.value);
    await pool.query('INSERT INTO payments VALUES ($1) ON CONFLICT DO NOTHING', [id]);
  } catch {
    return send(PARKED, message.value);
  }
  await send('orders.paid', message.value);
}

async function consume(groupId, topics, eachMessage) {
  const consumer = kafka.consumer({ groupId });
  await consumer.subscribe({ topics });
  await consumer.run({ eachMessage });
}

async function main() {
  if (CREATES) await kafka.admin().createTopics({ topics: CREATES.split(',').map((topic) => ({ topic })) });
  await producer.connect();
  await consume(GROUP, ['orders', 'refunds'], bill);
  await consume('mailer', [PATTERN ? new RegExp(PATTERN) : 'orders.paid'], () => send('emails', 'Thank you'));
}
main();
