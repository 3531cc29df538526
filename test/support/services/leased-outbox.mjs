// An outbox whose relay claims a row for an hour. The arguments select how a claim expires, and add bugs or deadlines.
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { createTables, pool, transaction } from './database.mjs';
import { connectProducer, publish } from './kafka.mjs';
import { every } from './loops.mjs';

const has = (option) => process.argv.includes(option);
const isExpired = "claimed_at < now() - interval '1 hour'";

await createTables([
  "orders (customer text PRIMARY KEY, deliver_at timestamptz DEFAULT now() + interval '3 days')",
  'outbox (id bigserial PRIMARY KEY, payload jsonb, claimed_at timestamptz, sent_at timestamptz)',
]);
await connectProducer();

const sweep = () => pool.query(`UPDATE outbox SET claimed_at = NULL WHERE sent_at IS NULL AND ${isExpired}`);
if (has('rare-sweeper')) await sweep().then(() => void every(600_000, sweep));

every(100, async () => {
  if (has('deadline'))
    await pool.query(
      `DELETE FROM orders WHERE customer IN (SELECT payload->>'customer' FROM outbox WHERE ${isExpired})`,
    );
  const { rows } = await pool.query(`UPDATE outbox SET claimed_at = now()
    WHERE sent_at IS NULL AND (claimed_at IS NULL OR ${has('lease') && isExpired}) RETURNING id, payload`);
  for (const { id, payload } of rows) {
    await publish('order-events', payload.customer, { ...payload, ...(has('new-id') && { eventId: randomUUID() }) });
    await pool.query('UPDATE outbox SET sent_at = now() WHERE id = $1', [id]);
  }
});

createServer(async (request, response) => {
  const { customer } = await json(request);
  await transaction(async (db) => {
    await db.query('INSERT INTO orders VALUES ($1)', [customer]);
    const event = { customer, ...(!has('new-id') && { eventId: randomUUID() }) };
    await db.query('INSERT INTO outbox (payload) VALUES ($1)', [event]);
  });
  response.writeHead(201).end();
}).listen(process.env.PORT, '127.0.0.1');
