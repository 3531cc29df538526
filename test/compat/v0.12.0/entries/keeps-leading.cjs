// The leader ignores the end of its lock's session, and works on beside its successor.
const { Client, Pool } = require('pg');

const pool = new Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', () => {});
let isLeader = false;

async function tryToLead() {
  const client = new Client({ connectionString: process.env.DATABASE_URL });
  client.on('error', () => {});
  await client.connect();
  isLeader = (await client.query('SELECT pg_try_advisory_lock(1) AS won')).rows[0].won;
  if (!isLeader) await client.end();
}

async function book() {
  const { rows } = await pool.query('SELECT event_id FROM jobs WHERE NOT done');
  const sql = 'WITH booked AS (INSERT INTO ledger VALUES ($1)) UPDATE jobs SET done = true WHERE event_id = $1';
  for (const row of rows) await pool.query(sql, [row.event_id]);
}

async function poll() {
  try {
    if (!isLeader) await tryToLead();
    if (isLeader) await book();
  } catch {}
  setTimeout(poll, 5000);
}
poll();
