// Correct: the leader works on the session that holds its lock, and steps down when that session ends.

const { setTimeout: sleep } = require('node:timers/promises');
const { Client } = require('pg');
const { acceptOrders, pollForever } = require('../../shared/outbox.cjs');
const { openPool, start } = require('../../shared/setup.cjs');

const pool = openPool();
/** The client that took the lock. */
let leader = null;

async function tryToLead() {
  const client = new Client({ connectionString: process.env.DATABASE_URL });
  client.on('error', (error) => {
    console.error('The lock session failed:', error.message);
    if (leader === client) leader = null;
  });
  try {
    await client.connect();
    if ((await client.query('SELECT pg_try_advisory_lock(7001) AS won')).rows[0].won) leader = client;
  } finally {
    if (leader !== client) await client.end();
  }
}

async function book(database) {
  const { rows } = await database.query('SELECT event_id, amount FROM outbox WHERE NOT sent ORDER BY id');
  for (const row of rows) {
    // Stands for slow work. It lasts longer than the pause between two polls.
    await sleep(1000);
    await database.query(
      'WITH booked AS (INSERT INTO ledger VALUES ($1, $2)) UPDATE outbox SET sent = true WHERE event_id = $1',
      [row.event_id, row.amount],
    );
  }
}

start(async () => {
  acceptOrders(pool);
  await pollForever(async () => {
    if (!leader) await tryToLead();
    if (leader) await book(leader);
  });
});
