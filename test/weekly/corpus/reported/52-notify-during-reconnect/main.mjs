// https://github.com/commanded/eventstore/issues/309
// The listener reconnects by itself, and the subscription is not told. An event that is appended while the listener is
// disconnected waits until another event arrives.
import { pg } from '../../../../support/services/drivers.cjs';
import { FIXED, log, poll, retry, serve, sleep, transaction } from '../lib.mjs';

async function project(db) {
  const subscription = await db.query("SELECT last_seen FROM subscriptions WHERE name = 'sales' FOR UPDATE");
  const { rows } = await db.query('SELECT * FROM events WHERE position > $1 ORDER BY position', [
    subscription.rows[0].last_seen,
  ]);
  if (rows.length === 0) return;
  for (const { show, seats } of rows) {
    await db.query(
      `INSERT INTO shows VALUES ($1, $2)
       ON CONFLICT (id) DO UPDATE SET seats_sold = shows.seats_sold + excluded.seats_sold`,
      [show, seats],
    );
  }
  await db.query("UPDATE subscriptions SET last_seen = $1 WHERE name = 'sales'", [rows.at(-1).position]);
}

let reading = Promise.resolve();
function catchUp() {
  reading = reading.then(() => retry(() => transaction(project)));
}

let isFirstConnection = true;
async function listen() {
  const client = new pg.Client({
    connectionString: process.env.DATABASE_URL,
    connectionTimeoutMillis: 5000,
    query_timeout: 5000,
  });
  client.on('error', log);
  client.on('notification', catchUp);
  try {
    await client.connect();
    await client.query('LISTEN events');
    if (FIXED || isFirstConnection) catchUp();
    isFirstConnection = false;
    // The ping also detects a connection that broke without being closed.
    for (;;) {
      await sleep(1000);
      await client.query('SELECT 1');
    }
  } finally {
    client.end().catch(log);
  }
}

serve({
  '/bookings': ({ id, show, seats }) =>
    transaction(async (db) => {
      // The lock makes events commit in the order of their positions.
      await db.query('SELECT pg_advisory_xact_lock(2)');
      const { rowCount } = await db.query(
        'INSERT INTO events (event_id, show, seats) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING',
        [id, show, seats],
      );
      if (rowCount === 1) await db.query('NOTIFY events');
    }),
});

poll(listen);
