// https://github.com/gavinwahl/django-postgres-queue/pull/18
// A worker notes its failed jobs only in memory. Their rows still look like waiting jobs, so every other worker runs
// them too, and so does the same worker after each restart.
import { FIXED, log, poll, serve, transaction } from '../lib.mjs';

const failedHere = new Set();

async function register(db, { id, email }) {
  if (typeof id !== 'string' || typeof email !== 'string') return 400;
  const { rowCount } = await db.query('INSERT INTO members VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, email]);
  if (rowCount === 1) await db.query('INSERT INTO jobs (member) VALUES ($1)', [id]);
}

async function subscribe({ member, email }) {
  const response = await fetch(`${process.env.NEWSLETTER_URL}/subscribers`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': member },
    body: JSON.stringify({ member, email }),
    signal: AbortSignal.timeout(5000),
  });
  await response.arrayBuffer();
  return response.status;
}

async function runNext(db) {
  const { rows } = await db.query(
    `SELECT member, email FROM jobs JOIN members ON id = member
     WHERE NOT failed AND due_at <= now() AND member <> ALL ($1)
     ORDER BY due_at LIMIT 1 FOR UPDATE OF jobs SKIP LOCKED`,
    [[...failedHere]],
  );
  if (rows.length === 0) return;
  const { member } = rows[0];
  const status = await subscribe(rows[0]).catch(log);
  if (status < 300) {
    await db.query('UPDATE members SET subscribed = true WHERE id = $1', [member]);
    await db.query('DELETE FROM jobs WHERE member = $1', [member]);
  } else if (status === 400 || status === 422) {
    log(`the address of ${member} was rejected`);
    if (FIXED) await db.query('UPDATE jobs SET failed = true WHERE member = $1', [member]);
    else failedHere.add(member);
  } else {
    await db.query(`UPDATE jobs SET due_at = clock_timestamp() + interval '1 second' WHERE member = $1`, [member]);
  }
}

serve({ '/members': (member) => transaction((db) => register(db, member)) });
poll(() => transaction(runNext));
