// Runs one case of this folder as a service: node run.mjs NAME
//
// A case has `sql` for its setup and `input` for the topic `in`. `handle` runs in a transaction, behind an inbox if the case
// has one; `before` runs outside it. `relay` and `job` run again and again, and `start` runs once.
import { pool, transaction } from '../database.mjs';
import { connectProducer, kafka, retry, sendRecord } from '../kafka.mjs';
import { every, logError, retrying } from '../loops.mjs';
import { cases } from './cases.mjs';

const {
  start,
  before,
  handle,
  relay,
  job,
  jobPeriod = 1000,
  hasInbox,
  commits = true,
  onError,
} = cases[process.argv[2]];

const askerOf =
  (db) =>
  async (text, ...values) =>
    (await db.query(text, values)).rows;
const ask = askerOf(pool);

async function handleOnce(event) {
  await before?.(event, sendRecord);
  await transaction(async (db) => {
    const mark = 'INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING';
    if (!hasInbox || (await db.query(mark, [event.id])).rowCount === 1) await handle(askerOf(db), event);
  });
}

await ask('SELECT 1');
await start?.(ask);
await connectProducer();
if (relay) every(200, () => relay(ask, sendRecord));
if (job)
  job(ask)
    .catch(logError)
    .then(() => every(jobPeriod, () => job(ask)));

const consumer = kafka.consumer({
  groupId: 'cases',
  sessionTimeout: 6000,
  heartbeatInterval: 500,
  maxWaitTimeInMs: 100,
  retry,
});
consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || process.exit(1));
await consumer.connect();
await consumer.subscribe({ topic: 'in', fromBeginning: true });
await consumer.run({
  autoCommit: commits,
  eachMessage({ message }) {
    const work = () => handleOnce(JSON.parse(message.value));
    return onError ? work().catch(onError) : retrying(work);
  },
});
