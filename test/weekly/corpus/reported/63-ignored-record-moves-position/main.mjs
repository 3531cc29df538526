// https://github.com/microsoft/FluidFramework/pull/9404
// A prefetched record of a revoked partition is ignored, but its offset is still remembered as the latest one. When
// the partition is assigned to this consumer again, it continues after that record.
import { decode, FIXED, keepConsumer, log, poll, retry, transaction } from '../lib.mjs';

const TOPIC = 'comments';

const prefetched = [];
/** For each partition, the offset at which this process continues. */
const positions = new Map();
/** The current assignment, or undefined during a rebalance. */
let assignment;

const store = ({ event_id, document, text }) =>
  transaction((db) =>
    db.query('INSERT INTO comments VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [event_id, document, text]),
  );

async function handle({ fetchedUnder, partition, message }) {
  if (fetchedUnder === assignment) {
    const event = decode(message);
    if (event) await retry(() => store(event));
  } else {
    log(`ignoring offset ${message.offset} of the revoked partition ${partition}`);
    if (FIXED) return;
  }
  positions.set(partition, String(Number(message.offset) + 1));
}

async function commit({ consumer, partitions, committed }) {
  for (const partition of partitions) {
    const offset = positions.get(partition);
    if (offset === committed.get(partition)) continue;
    await consumer.commitOffsets([{ topic: TOPIC, partition, offset }]);
    committed.set(partition, offset);
  }
}

keepConsumer('comments', TOPIC, (consumer) => {
  const revoke = () => {
    assignment = undefined;
  };
  consumer.on(consumer.events.REBALANCING, revoke);
  consumer.on(consumer.events.CRASH, revoke);
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    assignment = { consumer, partitions: payload.memberAssignment[TOPIC] ?? [], committed: new Map() };
    for (const partition of assignment.partitions) {
      if (positions.has(partition)) consumer.seek({ topic: TOPIC, partition, offset: positions.get(partition) });
    }
  });
  return consumer.run({
    autoCommit: false,
    eachBatch: async ({ batch: { partition, messages } }) => {
      if (!assignment) return;
      for (const message of messages) prefetched.push({ fetchedUnder: assignment, partition, message });
    },
  });
});

poll(async () => {
  while (prefetched.length > 0) await handle(prefetched.shift());
  if (assignment) await commit(assignment);
});
