// Takes orders, and leaves their events to Debezium. The WAL keeps an event, so its row is deleted at once.
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { transaction } from './database.mjs';

function placeOrder({ customer, amount }) {
  const id = randomUUID();
  return transaction(async (db) => {
    await db.query('INSERT INTO orders (customer, amount) VALUES ($1, $2)', [customer, amount]);
    await db.query("INSERT INTO outbox VALUES ($1, 'order', $2, 'OrderPlaced', $3)", [
      id,
      customer,
      { customer, amount },
    ]);
    await db.query('DELETE FROM outbox WHERE id = $1', [id]);
  });
}

createServer(async (request, response) => {
  const placed = json(request).then(placeOrder);
  response.statusCode = await placed.then(
    () => 201,
    () => 500,
  );
  response.end();
}).listen(Number(process.env.PORT), '127.0.0.1');
