// https://github.com/spring-projects/spring-kafka/pull/2531
// A partition of the retry topic is paused until its next record is due. A rebalance pauses it again, but does not add
// it back to the set of paused partitions, so it is not resumed when the delay ends.
import { decode, FIXED, keepConsumer, log, post, publish, retry, sleep, transaction } from '../lib.mjs';

const RETRY_TOPIC = 'refunds-retry';
const RETRY_DELAY_MS = 2000;

async function refund(event, heartbeat) {
  const { event_id, customer, amount } = event;
  try {
    await post(`${process.env.BANK_URL}/refunds`, event_id, { customer, amount });
    await transaction((db) =>
      db.query('INSERT INTO refunds VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [event_id, customer, amount]),
    );
  } catch (error) {
    log(error);
    await retry(() => publish({ topic: RETRY_TOPIC, key: customer, payload: event }), heartbeat);
  }
}

keepConsumer('refunds', 'refunds', (consumer) =>
  consumer.run({
    eachMessage: async ({ message, heartbeat }) => {
      const event = decode(message);
      if (event) await refund(event, heartbeat);
    },
  }),
);

keepConsumer('refunds-retry', RETRY_TOPIC, (consumer) => {
  const delayed = new Set();
  const paused = new Set();
  const only = (partition) => [{ topic: RETRY_TOPIC, partitions: [partition] }];

  async function delay(partition, ms) {
    delayed.add(partition);
    paused.add(partition);
    consumer.pause(only(partition));
    await sleep(ms);
    delayed.delete(partition);
    if (paused.delete(partition)) consumer.resume(only(partition));
  }

  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    // As in the Java client, a new assignment starts with no paused partitions.
    consumer.resume([{ topic: RETRY_TOPIC }]);
    paused.clear();
    for (const partition of payload.memberAssignment[RETRY_TOPIC] ?? []) {
      if (!delayed.has(partition)) continue;
      consumer.pause(only(partition));
      if (FIXED) paused.add(partition);
    }
  });

  return consumer.run({
    eachBatchAutoResolve: false,
    eachBatch: async ({ batch, resolveOffset, heartbeat }) => {
      for (const message of batch.messages) {
        const remainingMs = Number(message.timestamp) + RETRY_DELAY_MS - Date.now();
        if (remainingMs > 0) {
          delay(batch.partition, remainingMs).catch(log);
          return;
        }
        const event = decode(message);
        if (event) await refund(event, heartbeat);
        resolveOffset(message.offset);
        await heartbeat();
      }
    },
  });
});
