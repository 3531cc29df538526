const { Kafka, logLevel } = require('kafkajs');
const { charge } = require('./db.cjs');

const kafka = new Kafka({ brokers: [process.env.KAFKA_BROKERS], logLevel: logLevel.NOTHING });
const consumer = kafka.consumer({ groupId: 'billing' });

async function main() {
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({ eachMessage: ({ message }) => charge(JSON.parse(message.value)) });
}

main();
