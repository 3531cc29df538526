// A consumer with a bug in how it reads its topic: node reader.mjs MODE. The mode `right` has none.

import { pool, transaction } from './database.mjs';
import { kafkajs } from './drivers.cjs';
import { retry } from './kafka.mjs';
import { retrying } from './loops.mjs';

const [mode] = process.argv.slice(2);
const batchSize = 10;

const book = ({ id, account, amount }) =>
  transaction(async (db) => {
    const { rowCount } = await db.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [id]);
    if (rowCount === 1) await db.query('UPDATE accounts SET balance = balance + $2 WHERE name = $1', [account, amount]);
  });

// kafkajs reports a failed fetch only to its logger.
function onClientError({ log }) {
  console.error(log.message, log.error);
  if (mode === 'never-resumes' && log.message.includes('Fetch')) consumer.pause([{ topic: 'in' }]);
}

await pool.query('SELECT 1');
const kafka = new kafkajs.Kafka({
  brokers: process.env.KAFKA_BROKERS.split(','),
  logLevel: kafkajs.logLevel.ERROR,
  logCreator: () => onClientError,
});
const consumer = kafka.consumer({ groupId: 'reader', maxWaitTimeInMs: 100, retry });
await consumer.connect();
await consumer.subscribe({ topic: 'in', fromBeginning: mode !== 'resets-to-latest' });
await consumer.run({
  // kafkajs commits the end of the fetch, even if the handler left records out.
  async eachBatch({ batch: { messages } }) {
    for (const { value } of mode === 'one-batch' ? messages.slice(0, batchSize) : messages)
      await retrying(() => book(JSON.parse(value)));
  },
});
