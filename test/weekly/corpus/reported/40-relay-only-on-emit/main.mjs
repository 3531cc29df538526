// https://github.com/capire/docs/pull/663
// Only a new event starts the relay. Rows that a crash leaves in the outbox wait until somebody emits the next event.
import { enqueue, FIXED, poll, publish, retry, serve, transaction } from '../lib.mjs';

async function sendOldest(db) {
  await db.query('SELECT pg_advisory_xact_lock(1)');
  const { rows } = await db.query('SELECT * FROM outbox WHERE sent_at IS NULL ORDER BY id LIMIT 1');
  if (rows.length === 0) return false;
  await publish(rows[0]);
  await db.query('UPDATE outbox SET sent_at = now() WHERE id = $1', [rows[0].id]);
  return true;
}

let draining = Promise.resolve();
function drain() {
  draining = draining.then(async () => {
    while (await retry(() => transaction(sendOldest)));
  });
  return draining;
}

serve({
  '/reviews': async ({ id, book, stars }) => {
    const emitted = await transaction(async (db) => {
      const { rowCount } = await db.query('INSERT INTO reviews VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
        id,
        book,
        stars,
      ]);
      if (rowCount === 1) await enqueue(db, 'review-events', id, { event_id: `reviewed-${id}`, book, stars });
      return rowCount === 1;
    });
    if (emitted) drain();
  },
});

if (FIXED) poll(drain);
