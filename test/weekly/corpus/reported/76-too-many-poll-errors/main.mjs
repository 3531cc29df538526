// https://github.com/graphile/worker/issues/185
// The worker shuts down after ten failed polls in a row, while its process lives on. When the database is back, nothing
// takes jobs any more.
import { FIXED, log, serve, sleep, transaction } from '../lib.mjs';

const POLL_INTERVAL_MS = 1000;
const ERROR_LIMIT = FIXED ? Infinity : 10;

async function runNext(db) {
  const { rows } = await db.query(
    `UPDATE jobs SET done_at = now()
     WHERE id = (SELECT id FROM jobs WHERE done_at IS NULL ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED)
     RETURNING member, plan`,
  );
  if (rows.length === 0) return false;
  await db.query('INSERT INTO renewals VALUES ($1, $2)', [rows[0].member, rows[0].plan]);
  return true;
}

serve({
  '/renewals': ({ id, member, plan }) =>
    transaction(async (db) => {
      await db.query('INSERT INTO jobs VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, member, plan]);
    }),
});

let errors = 0;
while (errors < ERROR_LIMIT) {
  try {
    const hasWorked = await transaction(runNext);
    errors = 0;
    if (hasWorked) continue;
  } catch (error) {
    log(error);
    errors++;
  }
  await sleep(POLL_INTERVAL_MS);
}
log(`the worker stops after ${errors} errors`);
