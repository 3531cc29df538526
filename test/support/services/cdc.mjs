// A shop whose relay reads the outbox from a replication slot.
//
//   node cdc.mjs right|confirms-first|only-reads|temporary stream|functions [deletes]
//
// It takes POST /orders with {"customer": "anna"} on PORT, and publishes to `order-events`. `stream` uses pgoutput and a
// replication connection, and `functions` uses test_decoding and SQL. With `deletes`, an event's row is deleted in the
// transaction that inserts it. The tables and the publication are in cdc.sql.
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { pool, transaction } from './database.mjs';
import { pg } from './drivers.cjs';
import { connectProducer, sendRecord } from './kafka.mjs';

const [mode, way, deletes] = process.argv.slice(2);
const send = (value) => sendRecord('order-events', { key: JSON.parse(value).customer, value });

async function createSlot(plugin) {
  const isMissing = "NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = 'shop')";
  await pool.query(`SELECT pg_create_logical_replication_slot('shop', $1) WHERE ${isMissing}`, [plugin]);
}

async function relayStream() {
  const client = new pg.Client({ replication: 'database' }).on('error', () => {});
  await client.connect();
  const slot = mode === 'temporary' ? `shop_${process.pid}` : 'shop';
  if (mode === 'temporary') await client.query(`CREATE_REPLICATION_SLOT ${slot} TEMPORARY LOGICAL pgoutput`);
  else await createSlot('pgoutput');
  let confirmed = Buffer.alloc(8);
  const confirm = (position) => {
    confirmed = position;
    const update = Buffer.alloc(34);
    update.write('r');
    for (const at of [1, 9, 17]) position.copy(update, at);
    client.connection.sendCopyFromChunk(update);
  };
  let queue = Promise.resolve();
  const inTurn = (work) => {
    queue = queue.then(work);
    queue.catch(() => client.end());
  };
  client.connection.on('copyData', ({ chunk }) => {
    const [position, message] = [Buffer.from(chunk.subarray(1, 9)), chunk.toString('utf8', 25)];
    if (chunk[0] !== 0x77) return;
    // The payload is the last column.
    if (message[0] === 'I') inTurn(() => send(message.slice(message.lastIndexOf('{"'))));
    if (message[0] === 'C' && mode === 'confirms-first') confirm(position);
    else if (message[0] === 'C') inTurn(() => confirm(position));
  });
  const start = `START_REPLICATION SLOT ${slot} LOGICAL 0/0 (proto_version '1', publication_names 'events')`;
  // Only a write shows that the server has gone without closing the connection.
  const status = mode === 'only-reads' ? undefined : setInterval(() => confirm(confirmed), 500);
  await client
    .query(start)
    .finally(() => clearInterval(status))
    .finally(() => Promise.allSettled([queue, client.end()]));
}

async function relayOnce() {
  await createSlot('test_decoding');
  const verb = mode === 'confirms-first' ? 'get' : 'peek';
  const { rows } = await pool.query(`SELECT lsn, data FROM pg_logical_slot_${verb}_changes('shop', NULL, NULL)`);
  for (const { data } of rows)
    if (data.startsWith('table public.outbox: INSERT')) await send(data.slice(data.indexOf('{"'), -1));
  if (verb === 'peek' && rows.length > 0)
    await pool.query("SELECT pg_replication_slot_advance('shop', $1)", [rows.at(-1).lsn]);
}

async function placeOrder({ customer }) {
  const id = randomUUID();
  await transaction(async (db) => {
    await db.query('INSERT INTO orders (customer) VALUES ($1)', [customer]);
    await db.query('INSERT INTO outbox VALUES ($1, $2)', [id, JSON.stringify({ id, customer })]);
    if (deletes) await db.query('DELETE FROM outbox WHERE id = $1', [id]);
  });
}

await connectProducer();
createServer(async (request, response) => {
  const placed = json(request).then(placeOrder);
  response.statusCode = await placed.then(
    () => 201,
    () => 500,
  );
  response.end();
}).listen(Number(process.env.PORT), '127.0.0.1');

for (;;) {
  await (way === 'stream' ? relayStream() : relayOnce()).catch(({ message }) => console.error(`relay: ${message}`));
  await sleep(100);
}
