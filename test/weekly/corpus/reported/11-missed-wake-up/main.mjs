// https://github.com/confluentinc/confluent-kafka-javascript/issues/476
// A worker that has emptied its cache of fetched records waits for a signal, with no time limit. The signal races
// with the start of that wait, and a worker that misses it sleeps beside a filled cache.
import { decode, FIXED, firstTime, keepConsumer, log, retry, transaction } from '../lib.mjs';

const cache = [];
let wake = () => {};
// Each assignment has its own offsets to commit, so that an old one commits nothing.
let assignment;

keepConsumer('page-counts', 'page-views', (consumer) => {
  consumer.on(consumer.events.GROUP_JOIN, () => {
    assignment = { consumer, done: new Map() };
  });
  return consumer.run({
    autoCommit: false,
    eachMessage: async ({ topic, partition, message }) => {
      cache.push({ topic, partition, message, done: assignment.done });
      wake();
    },
  });
});

async function count(db, view) {
  if (!(await firstTime(db, view.event_id))) return;
  await db.query('INSERT INTO pages VALUES ($1, 1) ON CONFLICT (path) DO UPDATE SET views = pages.views + 1', [
    view.path,
  ]);
}

async function commit() {
  if (!assignment?.done.size) return;
  const { consumer, done } = assignment;
  await consumer.commitOffsets([...done.values()]);
  done.clear();
}

for (;;) {
  while (cache.length > 0) {
    const { topic, partition, message, done } = cache.shift();
    const view = decode(message);
    if (view) await retry(() => transaction((db) => count(db, view)));
    done.set(partition, { topic, partition, offset: String(BigInt(message.offset) + 1n) });
  }
  await commit().catch(log);
  await new Promise((resolve) => {
    wake = resolve;
    if (FIXED) setTimeout(resolve, 200);
  });
}
