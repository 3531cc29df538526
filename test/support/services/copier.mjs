// Copies `orders` to `order-events` in Kafka transactions, and reserves stock on the way.
import { createTables, pool } from './database.mjs';
import { kafka, retry } from './kafka.mjs';
import { logError, retrying } from './loops.mjs';
import { inboxTable, reserve, reserveOnce, stockTable } from './stock.mjs';

/** `work` runs inside the Kafka transaction. `reader` runs in a second group, which reads the copies uncommitted. */
export const copiers = {
  // Right.
  copier: { work: reserveOnce },
  // Doubles: the Kafka transaction does not take the row back.
  'copier-without-inbox': { work: (event) => reserve(pool, event) },
  // Reserves for an aborted record.
  'reads-uncommitted': { reader: (event) => reserve(pool, event) },
};

export async function copy({ work, reader }) {
  await createTables([stockTable, inboxTable]);
  const producer = kafka.producer({ transactionalId: 'copier', retry: { ...retry, retries: 10 } });
  await producer.connect();
  if (reader) await read('readers', 'order-events', true, ({ message }) => reader(JSON.parse(message.value)));
  await read('copiers', 'orders', false, async ({ topic, partition, message: { key, value, offset } }) => {
    if (work) await retrying(() => work(JSON.parse(value)));
    try {
      const transaction = await producer.transaction();
      await transaction.send({ topic: 'order-events', messages: [{ key, value }] });
      const partitions = [{ partition, offset: String(Number(offset) + 1) }];
      await transaction.sendOffsets({ consumerGroupId: 'copiers', topics: [{ topic, partitions }] });
      await transaction.commit();
    } catch (error) {
      crash(error);
    }
  });
}

async function read(groupId, topic, readUncommitted, eachMessage) {
  const timing = { sessionTimeout: 6000, heartbeatInterval: 100, maxWaitTimeInMs: 50 };
  const consumer = kafka.consumer({ groupId, readUncommitted, retry, ...timing });
  consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || crash(payload.error));
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ autoCommit: readUncommitted, eachMessage });
}

/** The next start fences this producer, and continues from the committed offset. */
function crash(error) {
  logError(error);
  process.exit(1);
}
