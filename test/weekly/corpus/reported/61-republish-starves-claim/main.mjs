// https://github.com/aikirun/aiki/pull/21
// A polling worker may claim a run only when its last announcement is old enough. The server announces unclaimed runs
// again before they reach that age, so the worker never gets them.
import { FIXED, poll, serve, transaction } from '../lib.mjs';

/** Notifies the workers that use push delivery. This deployment has only a polling worker. */
const announce = (db) =>
  db.query(
    `WITH due AS (
       UPDATE outbox SET status = 'published', published_at = now()
       WHERE id IN (
         SELECT id FROM outbox
         WHERE status = 'pending' OR (status = 'published' AND published_at < now() - interval '2 seconds')
         FOR UPDATE SKIP LOCKED)
       RETURNING id)
     SELECT pg_notify('ready', id) FROM due`,
  );

async function runNext(db) {
  const isStale = "published_at < now() - interval '4 seconds'";
  const { rows } = await db.query(
    `SELECT * FROM outbox WHERE status = 'published' AND ${FIXED ? 'true' : isStale} LIMIT 1 FOR UPDATE SKIP LOCKED`,
  );
  if (rows.length === 0) return false;
  const { id, customer, plan } = rows[0];
  await db.query('INSERT INTO subscriptions VALUES ($1, $2)', [customer, plan]);
  await db.query("UPDATE outbox SET status = 'done' WHERE id = $1", [id]);
  return true;
}

serve({
  '/runs': ({ id, customer, plan }) =>
    transaction(async (db) => {
      await db.query('INSERT INTO outbox VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, customer, plan]);
    }),
});

poll(() => transaction(announce));

poll(async () => {
  while (await transaction(runNext));
});
