// https://github.com/y-scope/clp/pull/2271
// A search job has one task for each archive. When the job times out, the scheduler marks only the job as failed.
// Its tasks stay pending forever, although no worker will run them.
import { FIXED, log, poll, serve, transaction } from '../lib.mjs';

const isName = (value) => typeof value === 'string' && /^[\w.@-]{1,200}$/.test(value);

async function submit(db, { id, term, archives }) {
  if (!Array.isArray(archives) || ![id, term, ...archives].every(isName)) return 400;
  const { rowCount } = await db.query('INSERT INTO jobs VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, term]);
  if (rowCount === 0) return;
  await db.query('INSERT INTO tasks SELECT DISTINCT $1::text, unnest($2::text[])', [id, archives]);
}

async function search({ job, archive, term }) {
  const response = await fetch(`${process.env.SEARCHER_URL}/searches`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': `${job}/${archive}` },
    body: JSON.stringify({ job, archive, term }),
    signal: AbortSignal.timeout(5000),
  });
  await response.arrayBuffer();
  if (response.ok) return 'done';
  return [400, 422].includes(response.status) ? 'failed' : 'pending';
}

async function runTask(db) {
  const { rows } = await db.query(
    `SELECT job, archive, term FROM tasks JOIN jobs ON id = job
     WHERE tasks.status = 'pending' AND jobs.status = 'running' AND due_at <= now()
     ORDER BY due_at, archive LIMIT 1 FOR UPDATE OF tasks SKIP LOCKED`,
  );
  const [task] = rows;
  if (!task) return false;
  const status = (await search(task).catch(log)) ?? 'pending';
  await db.query(
    `UPDATE tasks SET status = $3, due_at = clock_timestamp() + interval '1 second' WHERE job = $1 AND archive = $2`,
    [task.job, task.archive, status],
  );
  return true;
}

async function finishJobs(db) {
  const { rows } = await db.query(
    `SELECT id, created_at < now() - interval '30 seconds' AS overdue,
       array(SELECT status FROM tasks WHERE job = id) AS statuses
     FROM jobs WHERE status = 'running' FOR UPDATE SKIP LOCKED`,
  );
  for (const { id, overdue, statuses } of rows) {
    if (statuses.includes('pending')) {
      if (!overdue) continue;
      if (FIXED) await db.query(`UPDATE tasks SET status = 'failed' WHERE job = $1 AND status = 'pending'`, [id]);
    }
    const status = statuses.every((each) => each === 'done') ? 'done' : 'failed';
    await db.query('UPDATE jobs SET status = $2 WHERE id = $1', [id, status]);
  }
}

serve({ '/jobs': (job) => transaction((db) => submit(db, job)) });
poll(async () => {
  while (await transaction(runTask));
});
poll(() => transaction(finishJobs));
