// Takes POST /orders with {"key": "k1", "customer": "anna", "amount": 30}, and writes each order's event to the outbox.
//
//   node orders.mjs right|splits|pays-after-commit
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { pool, transaction } from '../database.mjs';
import { logError, retrying } from '../loops.mjs';

async function insertOrder(db, { customer, amount }) {
  const id = randomUUID();
  await db.query('INSERT INTO orders (id, customer, amount) VALUES ($1, $2, $3)', [id, customer, amount]);
  return id;
}

async function insertEvent(db, id, { customer, amount }, topic = 'orders') {
  const event = { event_id: randomUUID(), order_id: id, customer, amount };
  await db.query('INSERT INTO outbox (topic, payload) VALUES ($1, $2)', [topic, event]);
  return id;
}

const insertBoth = async (db, order) => insertEvent(db, await insertOrder(db, order), order);

async function paysAfterCommit(order) {
  const [earlier] = (await pool.query('SELECT order_id FROM requests WHERE key = $1', [order.key])).rows;
  if (earlier) return earlier.order_id;
  const id = await transaction(async (db) => {
    const orderId = await insertBoth(db, order);
    await db.query('INSERT INTO requests (key, order_id) VALUES ($1, $2)', [order.key, orderId]);
    return orderId;
  });
  // The relay has published the event by the time that the provider is called.
  await pool.query('SELECT pg_sleep(0.5)');
  const body = JSON.stringify({ order_id: id, amount: order.amount });
  const headers = { 'idempotency-key': id };
  const response = await fetch(`${process.env.PROVIDER_URL}/charges`, { method: 'POST', headers, body });
  if (!response.ok) throw new Error(`the provider answered ${response.status}`);
  return transaction(async (db) => {
    await db.query('UPDATE orders SET is_paid = true WHERE id = $1', [id]);
    return insertEvent(db, id, order, 'paid-orders');
  });
}

const place = {
  right: (order) => transaction((db) => insertBoth(db, order)),
  splits: (order) => insertBoth(pool, order),
  'pays-after-commit': paysAfterCommit,
}[process.argv[2]];

await retrying(() => pool.query('SELECT 1'));
createServer(async (request, response) => {
  const id = await json(request).then(place).catch(logError);
  response.writeHead(id ? 201 : 500).end(JSON.stringify({ id }));
}).listen(Number(process.env.PORT), '127.0.0.1');
