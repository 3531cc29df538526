// A service whose mistake shows only when it is busy: node run.mjs NAME [fixed]
//
// A case has `batch` or `record` for the records of the topic `in`, or `request` for POST, and may have a `relay`.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { pool } from '../database.mjs';
import { connectProducer, kafka, retry } from '../kafka.mjs';
import { logError } from '../loops.mjs';
import { consumers } from './consumers.mjs';
import { dependencies } from './dependencies.mjs';
import { heldWork } from './held-work.mjs';
import { jobs } from './jobs.mjs';
import { ordinaryInputs } from './ordinary-inputs.mjs';
import { servers } from './servers.mjs';

const [name, twin] = process.argv.slice(2);
const cases = { ...consumers, ...servers, ...heldWork, ...jobs, ...dependencies, ...ordinaryInputs };
const { batch, record, request, relay } = cases[name](twin === 'fixed');

await pool.query('SELECT 1');
await connectProducer();
relay?.();

if (request)
  createServer(async (incoming, response) => {
    const status = await json(incoming).then(request).catch(logError);
    response.writeHead(status ?? 500).end();
  }).listen(process.env.PORT, '127.0.0.1');

if (batch || record) {
  const consumer = kafka.consumer({
    groupId: 'busy',
    sessionTimeout: 20_000,
    heartbeatInterval: 300,
    maxWaitTimeInMs: 100,
    retry,
  });
  let [work, isStopping] = [Promise.resolve(), false];
  consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || process.exit(1));
  process.once('SIGTERM', async () => {
    isStopping = true;
    await work.catch(() => {});
    process.exit(0);
  });
  const commitAfter = (topic, partition, offset) =>
    consumer.commitOffsets([{ topic, partition, offset: String(Number(offset) + 1) }]);
  await consumer.connect();
  await consumer.subscribe({ topic: 'in', fromBeginning: true });
  await consumer.run({
    autoCommit: false,
    eachBatchAutoResolve: false,
    eachMessage:
      record &&
      (({ topic, partition, message }) => record(message, () => commitAfter(topic, partition, message.offset))),
    // `batch` returns how many of the records are done.
    eachBatch({ batch: { topic, partition, messages, highWatermark }, resolveOffset }) {
      work = batch(messages, () => isStopping, highWatermark).then(async (done = messages.length) => {
        if (done === 0) return;
        const { offset } = messages[done - 1];
        await commitAfter(topic, partition, offset);
        resolveOffset(offset);
      });
      return work;
    },
  });
}
