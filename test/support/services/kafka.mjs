import { kafkajs } from './drivers.cjs';

export const retry = { initialRetryTime: 20, maxRetryTime: 100, retries: 3 };

export const kafka = new kafkajs.Kafka({
  clientId: 'shop',
  brokers: process.env.KAFKA_BROKERS?.split(',') ?? [],
  logLevel: kafkajs.logLevel.ERROR,
  retry,
  ...(process.env.KAFKA_SECURITY && JSON.parse(process.env.KAFKA_SECURITY)),
});

const producer = kafka.producer({
  createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
  allowAutoTopicCreation: process.env.CREATES_TOPICS !== 'no',
});

export function connectProducer() {
  return producer.connect();
}

export function sendRecord(topic, record) {
  return producer.send({ topic, messages: [record], acks: Number(process.env.ACKS ?? -1) });
}

export function publish(topic, key, value) {
  return sendRecord(topic, { key, value: JSON.stringify(value) });
}
