// https://github.com/scalableminds/webknossos/issues/9331
// A job is paid for with credits, which are refunded if it fails. A retry puts the job back in the queue without a new
// charge, so it then runs for free.
import { FIXED, poll, serve, transaction } from '../lib.mjs';

const PRICE = 10;

async function book(db, { id, attempt, team }, kind, credits) {
  await db.query('INSERT INTO ledger VALUES ($1, $2, $3, $4)', [id, attempt, kind, credits]);
  await db.query('UPDATE teams SET credits = credits + $2 WHERE id = $1', [team, credits]);
}

async function submit(db, { id, team, dataset }) {
  if (![id, team, dataset].every((value) => typeof value === 'string')) return 400;
  const { rows } = await db.query(
    'INSERT INTO jobs (id, team, dataset) SELECT $1, id, $3 FROM teams WHERE id = $2 ON CONFLICT DO NOTHING RETURNING *',
    [id, team, dataset],
  );
  if (rows[0]) await book(db, rows[0], 'charge', -PRICE);
}

/** The request names the attempt that failed, so that it can be sent twice. */
async function runAgain(db, { id, attempt }) {
  if (typeof id !== 'string' || !Number.isInteger(attempt)) return 400;
  const { rows } = await db.query(
    `UPDATE jobs SET status = 'pending', attempt = attempt + 1
     WHERE id = $1 AND attempt = $2 AND status = 'failed' RETURNING *`,
    [id, attempt],
  );
  if (FIXED && rows[0]) await book(db, rows[0], 'charge', -PRICE);
}

/** Says whether the dataset was accepted. Throws if the call is worth repeating. */
async function analyze({ id, attempt, dataset }) {
  const response = await fetch(`${process.env.COMPUTE_URL}/analyses`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': `${id}/${attempt}` },
    body: JSON.stringify({ job: id, dataset }),
    signal: AbortSignal.timeout(5000),
  });
  await response.arrayBuffer();
  if (response.ok || [400, 422].includes(response.status)) return response.ok;
  throw new Error(`the compute service answered ${response.status}`);
}

async function runNext(db) {
  const { rows } = await db.query(
    `SELECT * FROM jobs WHERE status = 'pending' AND due_at <= now() ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED`,
  );
  const [job] = rows;
  if (!job) return;
  let accepted;
  try {
    accepted = await analyze(job);
  } catch (error) {
    console.error(error.message);
    await db.query(`UPDATE jobs SET due_at = clock_timestamp() + interval '1 second' WHERE id = $1`, [job.id]);
    return;
  }
  await db.query('UPDATE jobs SET status = $2 WHERE id = $1', [job.id, accepted ? 'done' : 'failed']);
  if (!accepted) await book(db, job, 'refund', PRICE);
}

serve({
  '/jobs': (job) => transaction((db) => submit(db, job)),
  '/retries': (job) => transaction((db) => runAgain(db, job)),
});
poll(() => transaction(runNext));
