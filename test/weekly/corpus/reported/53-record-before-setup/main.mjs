// https://github.com/microsoft/FluidFramework/pull/4063
// After a rebalance, the consumer loads an epoch before it sets up its partitions, but fetching has already started. A
// record that arrives in between belongs to no known partition, and is dropped.
import { decode, FIXED, keepConsumer, log, retry, sleep, transaction } from '../lib.mjs';

async function loadEpoch(db) {
  const { rows } = await db.query('SELECT epoch FROM cluster');
  return rows[0].epoch;
}

const store = ({ event_id, document, change }, epoch) =>
  transaction((db) =>
    db.query('INSERT INTO edits VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING', [event_id, document, change, epoch]),
  );

keepConsumer('editor', 'edits', (consumer) => {
  let assignment;

  consumer.on(consumer.events.GROUP_JOIN, async ({ payload }) => {
    const joined = { epochs: new Map(), isReady: false };
    assignment = joined;
    const epoch = await retry(() => transaction(loadEpoch));
    for (const partition of payload.memberAssignment.edits ?? []) joined.epochs.set(partition, epoch);
    joined.isReady = true;
  });

  return consumer.run({
    eachMessage: async ({ partition, message, heartbeat }) => {
      while (FIXED && !assignment.isReady) {
        await sleep(100);
        await heartbeat();
      }
      const epoch = assignment.epochs.get(partition);
      if (epoch === undefined) return log(`partition ${partition} is not set up`);
      const event = decode(message);
      if (event) await retry(() => store(event, epoch), heartbeat);
    },
  });
});
