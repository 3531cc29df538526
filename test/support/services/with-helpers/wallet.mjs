// Adds the amount of each request to a balance, and books each record of the topic `in` once.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { pool, transaction } from '../database.mjs';
import { kafka } from '../kafka.mjs';
import { logError, retrying } from '../loops.mjs';

await pool.query('SELECT 1');

createServer(async (request, response) => {
  const { amount } = await json(request);
  const done = await pool.query('UPDATE wallet SET balance = balance + $1', [amount]).catch(logError);
  response.writeHead(done ? 200 : 500).end();
}).listen(process.env.PORT, '127.0.0.1');

const book = (id) =>
  transaction(async (db) => {
    const { rowCount } = await db.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [id]);
    if (rowCount > 0) await db.query('INSERT INTO payments VALUES ($1, 300)', [id]);
  });
const consumer = kafka.consumer({ groupId: 'wallet' });
await consumer.subscribe({ topics: ['in'], fromBeginning: true });
await consumer.run({ eachMessage: ({ message }) => retrying(() => book(JSON.parse(message.value).id)) });
