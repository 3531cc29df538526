// https://github.com/saurabhnanda/odd-jobs/issues/108
// A worker commits the status "locked" before it runs a job. If the process is killed, nothing resets that status.
import { FIXED, poll, retry, serve, transaction } from '../lib.mjs';

async function lockNext(db) {
  const isAbandoned = "status = 'locked' AND locked_at < now() - interval '3 seconds'";
  const { rows } = await db.query(
    `UPDATE jobs SET status = 'locked', locked_at = now()
     WHERE id = (
       SELECT id FROM jobs WHERE status = 'queued' OR (${FIXED ? isAbandoned : 'false'})
       ORDER BY created_at LIMIT 1 FOR UPDATE SKIP LOCKED)
     RETURNING *`,
  );
  return rows[0];
}

async function run(db, { id, customer, premium }) {
  const { rowCount } = await db.query("UPDATE jobs SET status = 'done' WHERE id = $1 AND status = 'locked'", [id]);
  if (rowCount === 1) await db.query('INSERT INTO policies VALUES ($1, $2)', [customer, premium]);
}

serve({
  '/policies': ({ id, customer, premium }) =>
    transaction(async (db) => {
      await db.query('INSERT INTO jobs VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, customer, premium]);
    }),
});

poll(async () => {
  for (let job = await transaction(lockNext); job; job = await transaction(lockNext)) {
    await retry(() => transaction((db) => run(db, job)));
  }
});
