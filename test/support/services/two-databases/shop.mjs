// Takes POST /orders with {"customer": "anna", "amount": 30}, and publishes each order to `orders`. Its relay marks a row.
//
//   node shop.mjs right|marks-first
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { pool, transaction } from '../database.mjs';
import { connectProducer, publish } from '../kafka.mjs';
import { every, logError, retrying } from '../loops.mjs';

const nextRow = 'FROM outbox WHERE sent_at IS NULL ORDER BY id LIMIT 1 FOR UPDATE';
const send = (event) => publish('orders', event.customer, event);

const relays = {
  right: () =>
    transaction(async (db) => {
      for (const { id, payload } of (await db.query(`SELECT id, payload ${nextRow}`)).rows) {
        await send(payload);
        await db.query('UPDATE outbox SET sent_at = now() WHERE id = $1', [id]);
      }
    }),
  async 'marks-first'() {
    const mark = `UPDATE outbox SET sent_at = now() WHERE id = (SELECT id ${nextRow}) RETURNING payload`;
    for (const { payload } of (await pool.query(mark)).rows) await retrying(() => send(payload));
  },
};

function place({ customer, amount }) {
  return transaction(async (db) => {
    const insert = 'INSERT INTO orders (customer, amount) VALUES ($1, $2) RETURNING id';
    const [{ id }] = (await db.query(insert, [customer, amount])).rows;
    const event = { event_id: randomUUID(), order_id: Number(id), customer, amount };
    await db.query('INSERT INTO outbox (payload) VALUES ($1)', [event]);
    return id;
  });
}

await retrying(() => pool.query('SELECT 1'));
await retrying(connectProducer);
void every(100, relays[process.argv[2]]);
createServer(async (request, response) => {
  const id = await json(request).then(place).catch(logError);
  response.writeHead(id ? 201 : 500).end(JSON.stringify({ id }));
}).listen(Number(process.env.PORT), '127.0.0.1');
