import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { createTables, pool, transaction } from './database.mjs';
import { connectProducer, publish } from './kafka.mjs';
import { every, logError, retrying } from './loops.mjs';

const ordersTable = 'orders (id serial PRIMARY KEY, customer text NOT NULL, created_at timestamptz DEFAULT now())';
const outboxTable = `outbox (
  id serial PRIMARY KEY,
  payload jsonb NOT NULL,
  attempts int NOT NULL DEFAULT 0,
  last_error text,
  sent_at timestamptz
)`;

/** Each mode places an order and returns its id. A mode with a `relay` has an outbox. */
export const apis = {
  // Right.
  outbox: { place: placeWithOutbox, relay: () => sendThenMark(send) },
  'cold-outbox': { place: placeWithOutbox, relay: () => sendThenMark(sendAfterWarmUp) },

  // Loses an event.
  'db-first': {
    async place(customer) {
      const id = await insertOrder(pool, customer);
      await send(eventOf(id, customer));
      return id;
    },
  },
  'marks-first': { place: placeWithOutbox, relay: markThenSend },

  // Publishes an event without an order.
  'kafka-first': {
    place: (customer) =>
      transaction(async (db) => {
        const id = await insertOrder(db, customer);
        await send(eventOf(id, customer));
        return id;
      }),
  },

  // Doubles an event: a consumer cannot tell that the second is a copy.
  'new-id': { place: placeWithOutbox, relay: () => sendThenMark((event) => send({ ...event, id: randomUUID() })) },
};

export async function serve({ place, relay }, period) {
  await createTables(relay ? [ordersTable, outboxTable] : [ordersTable]);
  await connectProducer();
  if (relay) every(period, relay);
  createServer(async (request, response) => {
    const [status, body] = await answer(request, place);
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  }).listen(Number(process.env.PORT), '127.0.0.1');
}

async function answer(request, place) {
  if (request.method !== 'POST' || request.url !== '/orders') return [404, { error: 'not found' }];
  const order = await json(request).catch(() => null);
  if (typeof order?.customer !== 'string') return [400, { error: 'customer is required' }];
  try {
    return [201, { id: await place(order.customer) }];
  } catch (error) {
    logError(error);
    return [500, { error: error.message }];
  }
}

async function insertOrder(db, customer) {
  return (await db.query('INSERT INTO orders (customer) VALUES ($1) RETURNING id', [customer])).rows[0].id;
}

function eventOf(orderId, customer) {
  return { id: randomUUID(), order_id: orderId, customer };
}

function send(event) {
  return publish('order-events', event.customer, event);
}

/** The first send ends with the second order, or after two seconds. Two hasty runs would agree on where it belongs. */
async function sendAfterWarmUp(event) {
  const isAlone = async () => (await pool.query('SELECT FROM orders')).rowCount === 1;
  for (const end = Date.now() + 2000; Date.now() < end && (await isAlone());) await sleep(50);
  return send(event);
}

function placeWithOutbox(customer) {
  return transaction(async (db) => {
    const id = await insertOrder(db, customer);
    await db.query('INSERT INTO outbox (payload) VALUES ($1)', [eventOf(id, customer)]);
    return id;
  });
}

const nextRow = 'FROM outbox WHERE sent_at IS NULL ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED';

function sendThenMark(sendEvent) {
  return transaction(async (db) => {
    for (const { id, payload } of (await db.query(`SELECT id, payload ${nextRow}`)).rows) {
      await sendEvent(payload).then(
        () => db.query('UPDATE outbox SET attempts = attempts + 1, sent_at = now() WHERE id = $1', [id]),
        (error) =>
          db.query('UPDATE outbox SET attempts = attempts + 1, last_error = $2 WHERE id = $1', [id, error.message]),
      );
    }
  });
}

async function markThenSend() {
  const mark = `UPDATE outbox SET sent_at = now() WHERE id = (SELECT id ${nextRow}) RETURNING payload`;
  for (const { payload } of (await pool.query(mark)).rows) await retrying(() => send(payload));
}
