// https://github.com/beer-garden/beer-garden/issues/1046
// A scheduler starts a run of a job only while no other run of that job is active, and waits for a run without a
// timeout. One run that never completes prevents all later runs of its job.
import { FIXED, log, poll, serve, transaction } from '../lib.mjs';

const isName = (value) => typeof value === 'string' && /^[\w.@-]{1,200}$/.test(value);
const query = (sql, values) => transaction((db) => db.query(sql, values));

const activeJobs = new Set();

async function schedule({ id, job }) {
  if (![id, job].every(isName)) return 400;
  await query('INSERT INTO runs VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, job]);
}

/** Returns the final status, or nothing if the call is worth repeating. */
async function execute({ id, job }) {
  const response = await fetch(`${process.env.PLUGIN_URL}/commands`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': id },
    body: JSON.stringify({ id, job }),
    signal: FIXED ? AbortSignal.timeout(5000) : undefined,
  });
  await response.arrayBuffer();
  if (response.ok) return 'done';
  if ([400, 422].includes(response.status)) return 'failed';
}

async function complete(run) {
  const status = await execute(run).catch(log);
  if (status) await query('UPDATE runs SET status = $2 WHERE id = $1', [run.id, status]);
  else await query(`UPDATE runs SET due_at = now() + interval '1 second' WHERE id = $1`, [run.id]);
}

// The limit of one active run applies to each instance. The idempotency key makes a run safe to start in two.
async function startDueRuns() {
  const { rows } = await query(
    `SELECT DISTINCT ON (job) id, job FROM runs
     WHERE status = 'scheduled' AND due_at <= now() AND job <> ALL ($1) ORDER BY job, due_at`,
    [[...activeJobs]],
  );
  for (const run of rows) {
    activeJobs.add(run.job);
    complete(run)
      .catch(log)
      .finally(() => activeJobs.delete(run.job));
  }
}

serve({ '/runs': schedule });
poll(startDueRuns);
