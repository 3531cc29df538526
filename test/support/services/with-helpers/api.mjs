// Takes orders from a client with a JWT, and announces them in Protobuf: node api.mjs outbox|dual-write
import { createPublicKey, randomUUID, verify } from 'node:crypto';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { protobuf } from '../cases/parts.mjs';
import { pool, transaction } from '../database.mjs';
import { connectProducer, sendRecord } from '../kafka.mjs';
import { every, logError } from '../loops.mjs';

const hasOutbox = process.argv[2] === 'outbox';
const { ISSUER, PORT } = process.env;

const get = async (url) => (await fetch(url)).json();
const keys = ISSUER && (await get((await get(`${ISSUER}/.well-known/openid-configuration`)).jwks_uri)).keys;

function isAllowed(authorization = '') {
  if (!keys) return true;
  const [head, claims, signature] = authorization.replace('Bearer ', '').split('.');
  const key = createPublicKey({ key: keys[0], format: 'jwk' });
  const isSigned = signature && verify('sha256', `${head}.${claims}`, key, Buffer.from(signature, 'base64url'));
  return isSigned && JSON.parse(Buffer.from(claims, 'base64url')).iss === ISSUER;
}

async function change(sql, values) {
  const [order, payload] = await transaction(async (db) => {
    const [row] = (await db.query(`${sql} RETURNING *`, values)).rows;
    const event = row && protobuf(randomUUID(), row.id, row.status, row.amount, Date.now());
    if (row && hasOutbox) await db.query('INSERT INTO outbox (payload) VALUES ($1)', [event]);
    return [row, event];
  });
  if (order && !hasOutbox) await sendRecord('order-events', { value: payload });
  return order ? [201, { id: order.id }] : [404, {}];
}

async function handle(request) {
  if (!isAllowed(request.headers.authorization)) return [401, {}];
  const [, id] = /^\/orders\/([\da-f-]{36})\/pay$/.exec(request.url) ?? [];
  if (id) return change("UPDATE orders SET status = 'paid' WHERE id = $1", [id]);
  const { customer, amount } = await json(request);
  return change("INSERT INTO orders (customer, amount, status) VALUES ($1, $2, 'new')", [customer, amount]);
}

await pool.query('SELECT 1');
await connectProducer();

createServer(async (request, response) => {
  const [status, body] = (await handle(request).catch(logError)) ?? [500, {}];
  response.writeHead(status).end(JSON.stringify(body));
}).listen(PORT, '127.0.0.1');

if (hasOutbox)
  await every(100, async () => {
    for (const { id, payload } of (await pool.query('SELECT * FROM outbox WHERE NOT sent ORDER BY id')).rows) {
      await sendRecord('order-events', { value: payload });
      await pool.query('UPDATE outbox SET sent = true WHERE id = $1', [id]);
    }
  });
