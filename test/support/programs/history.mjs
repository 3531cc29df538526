// An own program for tests: `node history.mjs [mistake]`. Without an argument it is correct.

import { createInterface } from 'node:readline';
import pg from 'pg';

const mistakes = [
  'two-transactions',
  'select-then-insert',
  'offset-as-key',
  'ticket-as-key',
  'swallowed-error',
  'no-rows-is-error',
  'applied-after-failed-commit',
  'swapped-statuses',
];
const mistake = process.argv[2];
if (mistake !== undefined && !mistakes.includes(mistake)) throw new Error(`choose one of ${mistakes.join(', ')}`);

const fields = ['event_id', 'ticket_id', 'from_status', 'to_status', 'changed_at'];
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, idleTimeoutMillis: 0 });
// A lost connection also fails the query, which is where this program handles it.
pool.on('error', () => {});
pool.on('connect', (client) => client.on('error', () => {}));

function keyOf({ partition, offset, value }) {
  if (mistake === 'offset-as-key') return `${partition}:${offset}`;
  return mistake === 'ticket-as-key' ? value.ticket_id : value.event_id;
}

async function tryInbox(client, key) {
  if (mistake === 'select-then-insert') {
    if ((await client.query('SELECT event_id FROM inbox WHERE event_id = $1', [key])).rowCount > 0) return false;
    await client.query('INSERT INTO inbox(event_id) VALUES ($1)', [key]);
    return true;
  }
  const { rowCount } = await client.query(
    'INSERT INTO inbox(event_id) VALUES ($1) ON CONFLICT (event_id) DO NOTHING RETURNING event_id',
    [key],
  );
  if (rowCount === 0 && mistake === 'no-rows-is-error') throw new Error('no rows in result set');
  return rowCount === 1;
}

function ignoredBy(name) {
  return (error) => {
    if (mistake !== name) throw error;
  };
}

async function store(client, key, event) {
  await client.query('BEGIN');
  if (!(await tryInbox(client, key))) {
    await client.query('ROLLBACK').catch(() => {});
    return 'already-applied';
  }
  if (mistake === 'two-transactions') {
    await client.query('COMMIT');
    await client.query('BEGIN');
  }
  const row = [key, ...fields.slice(1).map((field) => event[field])];
  if (mistake === 'swapped-statuses') [row[2], row[3]] = [row[3], row[2]];
  await client
    .query(`INSERT INTO history_events(${fields.join(', ')}) VALUES ($1, $2, $3, $4, $5)`, row)
    .catch(ignoredBy('swallowed-error'));
  await client.query('COMMIT').catch(ignoredBy('applied-after-failed-commit'));
  return 'applied';
}

async function handle(record) {
  const missing = fields.find((field) => typeof record.value?.[field] !== 'string');
  if (missing) throw new Error(`the value has no text "${missing}"`);
  const client = await pool.connect();
  try {
    return await store(client, keyOf(record), record.value);
  } catch (error) {
    await client.query('ROLLBACK').catch(() => {});
    throw error;
  } finally {
    client.release();
  }
}

for await (const line of createInterface({ input: process.stdin })) {
  console.log(await handle(JSON.parse(line)).catch((error) => `unknown: ${error.message}`));
}
await pool.end();
