// https://github.com/akka/alpakka-kafka/issues/31
// After an error, the sender closes its producer and restarts with the same one. Every later send fails, because the
// producer is closed.
import { kafkajs } from '../../../../support/services/drivers.cjs';
import { enqueue, FIXED, log, relay, serve, transaction } from '../lib.mjs';

const kafka = new kafkajs.Kafka({
  brokers: process.env.KAFKA_BROKERS.split(','),
  logLevel: kafkajs.logLevel.ERROR,
  requestTimeout: 15000,
  retry: { initialRetryTime: 200, maxRetryTime: 2000, retries: 3 },
});

async function openProducer() {
  const opened = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
  await opened.connect();
  return opened;
}

let producer;
async function send({ topic, key, payload }) {
  producer ??= await openProducer();
  try {
    await producer.send({ topic, acks: -1, messages: [{ key, value: JSON.stringify(payload) }] });
  } catch (error) {
    producer.disconnect().catch(log);
    if (FIXED) producer = undefined;
    throw error;
  }
}

serve({
  '/tickets': ({ id, subject }) =>
    transaction(async (db) => {
      const { rowCount } = await db.query('INSERT INTO tickets VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, subject]);
      if (rowCount === 1) await enqueue(db, 'tickets', id, { event_id: `opened-${id}`, ticket: id, subject });
    }),
});

relay(send);
