// An inbox as a work queue. After a kill the offset is committed and the service is silent, until the reaper comes.
import { pool, transaction } from './database.mjs';
import { every } from './loops.mjs';
import { reserve } from './stock.mjs';

export const queueTable = `inbox (
  event_id text PRIMARY KEY,
  payload jsonb NOT NULL,
  status text NOT NULL DEFAULT 'new',
  attempts int NOT NULL DEFAULT 0,
  claimed_at timestamptz
)`;

export function enqueue(event) {
  return pool.query('INSERT INTO inbox (event_id, payload) VALUES ($1, $2) ON CONFLICT DO NOTHING', [event.id, event]);
}

/** A claim lasts for `period` milliseconds, and the reaper comes as often. */
export function startWorkers(period) {
  every(50, work);
  every(period, () =>
    pool.query(
      "UPDATE inbox SET status = 'new' WHERE status = 'claimed' AND claimed_at < now() - $1 * interval '1 ms'",
      [period],
    ),
  );
}

async function work() {
  const { rows } = await pool.query(`
    UPDATE inbox SET status = 'claimed', attempts = attempts + 1, claimed_at = now()
    WHERE event_id = (SELECT event_id FROM inbox WHERE status = 'new' LIMIT 1 FOR UPDATE SKIP LOCKED)
    RETURNING payload`);
  for (const { payload } of rows) {
    await transaction(async (db) => {
      // The lease may have ended, and another worker may have finished the row.
      const finish = "UPDATE inbox SET status = 'done' WHERE event_id = $1 AND status <> 'done'";
      if ((await db.query(finish, [payload.id])).rowCount === 1) await reserve(db, payload);
    });
  }
}
