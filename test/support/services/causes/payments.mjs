// Takes a payment for each record of `orders`, and writes its event to the outbox.
//
//   node payments.mjs right|splits|logs-and-continues [latest]
import { randomUUID } from 'node:crypto';
import { pool, transaction } from '../database.mjs';
import { kafka, retry } from '../kafka.mjs';
import { logError, retrying } from '../loops.mjs';

const [mode, start] = process.argv.slice(2);

async function isNew(db, { event_id }) {
  return (await db.query('INSERT INTO inbox (event_id) VALUES ($1) ON CONFLICT DO NOTHING', [event_id])).rowCount > 0;
}

async function insertPayment(db, { order_id, customer, amount }) {
  await db.query('INSERT INTO payments (order_id, amount) VALUES ($1, $2)', [order_id, amount]);
  const event = { event_id: randomUUID(), order_id, customer, paid: amount };
  await db.query('INSERT INTO outbox (topic, payload) VALUES ($1, $2)', ['payments', event]);
}

const pay = (order) => transaction(async (db) => (await isNew(db, order)) && insertPayment(db, order));

const handle = {
  right: (order) => retrying(() => pay(order)),
  splits: (order) => retrying(async () => (await isNew(pool, order)) && transaction((db) => insertPayment(db, order))),
  'logs-and-continues': (order) => pay(order).catch(logError),
}[mode];

await retrying(() => pool.query('SELECT 1'));
const consumer = kafka.consumer({ groupId: 'payments', heartbeatInterval: 200, maxWaitTimeInMs: 100, retry });
consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || process.exit(1));
await retrying(() => consumer.subscribe({ topic: 'orders', fromBeginning: start !== 'latest' }));
await consumer.run({ eachMessage: ({ message }) => handle(JSON.parse(message.value)) });
