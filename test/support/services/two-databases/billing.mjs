// Takes a payment for each record of `orders`, and publishes it to `payments`. Its relay deletes a row.
//
//   node billing.mjs right|ignores-inbox
import { pool, transaction } from '../database.mjs';
import { connectProducer, kafka, retry, sendRecord } from '../kafka.mjs';
import { every, retrying } from '../loops.mjs';

const [mode] = process.argv.slice(2);

function pay(order) {
  return transaction(async (db) => {
    const note = 'INSERT INTO inbox (event_id, message) VALUES ($1, $2) ON CONFLICT DO NOTHING';
    const isNew = (await db.query(note, [order.event_id, order])).rowCount > 0;
    if (!isNew && mode === 'right') return;
    const insert = 'INSERT INTO payments (order_id, amount) VALUES ($1, $2) RETURNING id';
    const [{ id }] = (await db.query(insert, [order.order_id, order.amount])).rows;
    const body = JSON.stringify({ payment_id: Number(id), order_id: order.order_id, amount: order.amount });
    await db.query('INSERT INTO outbox (key, body) VALUES ($1, $2)', [order.customer, body]);
  });
}

function relay() {
  return transaction(async (db) => {
    for (const row of (await db.query('SELECT * FROM outbox ORDER BY created_at LIMIT 1 FOR UPDATE')).rows) {
      await sendRecord('payments', { key: row.key, value: row.body, headers: { 'event-id': row.event_id } });
      await db.query('DELETE FROM outbox WHERE event_id = $1', [row.event_id]);
    }
  });
}

await retrying(() => pool.query('SELECT 1'));
await retrying(connectProducer);
void every(100, relay);
const consumer = kafka.consumer({
  groupId: 'billing',
  heartbeatInterval: 200,
  maxWaitTimeInMs: 100,
  retry,
});
consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || process.exit(1));
await retrying(() => consumer.subscribe({ topic: 'orders', fromBeginning: true }));
await consumer.run({
  autoCommit: false,
  async eachMessage({ topic, partition, message }) {
    await retrying(() => pay(JSON.parse(message.value)));
    await consumer.commitOffsets([{ topic, partition, offset: String(Number(message.offset) + 1) }]);
  },
});
