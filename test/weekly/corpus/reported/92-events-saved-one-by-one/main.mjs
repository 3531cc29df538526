// https://github.com/KanishJebaMathewM/Truxify/pull/11876
// A repository inserts the events of one order without a common transaction. A failure in the middle leaves only the
// first events, and the next attempt takes them as proof that the order was saved.
import { decode, FIXED, keepConsumer, log, retry, transaction } from '../lib.mjs';

const isName = (value) => typeof value === 'string' && /^[\w.@-]{1,200}$/.test(value);

const commitEach = { query: (sql, values) => transaction((db) => db.query(sql, values)) };

async function insertAll(db, order, events) {
  for (const [index, { type, detail }] of events.entries()) {
    const row = [order, index + 1, type, detail];
    const { rowCount } = await db.query('INSERT INTO order_events VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING', row);
    if (rowCount === 0) return log(`order ${order} is already saved`);
  }
}

async function handle(message) {
  const { order, customer, origin, destination } = decode(message) ?? {};
  if (![order, customer, origin, destination].every(isName)) {
    return log(`skipping the invalid record at offset ${message.offset}`);
  }
  const events = [
    { type: 'created', detail: customer },
    { type: 'pickup-planned', detail: origin },
    { type: 'delivery-planned', detail: destination },
  ];
  await (FIXED ? transaction((db) => insertAll(db, order, events)) : insertAll(commitEach, order, events));
}

keepConsumer('order-history', 'orders', (consumer) =>
  consumer.run({ eachMessage: ({ message, heartbeat }) => retry(() => handle(message), heartbeat) }),
);
