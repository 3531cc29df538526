// https://github.com/yiisoft/yii2-queue/issues/277
// A job is reserved for a fixed time. If it takes longer, a second worker reserves it too, and both complete it.
import { FIXED, poll, serve, transaction } from '../lib.mjs';

const WORKERS = 2;

async function reserve(db) {
  const { rows } = await db.query(
    `UPDATE jobs SET reserved_at = now()
     WHERE id = (
       SELECT id FROM jobs
       WHERE done_at IS NULL AND (reserved_at IS NULL OR reserved_at < now() - interval '2 seconds')
       ORDER BY created_at LIMIT 1 FOR UPDATE SKIP LOCKED)
     RETURNING *`,
  );
  return rows[0];
}

async function render({ recipient, template }) {
  const response = await fetch(`${process.env.TEMPLATES_URL}/templates/${template}`, {
    signal: AbortSignal.timeout(10000),
  });
  const body = await response.text();
  if (!response.ok) throw new Error(`the template service answered ${response.status}`);
  return JSON.parse(body).text.replace('NAME', recipient);
}

async function runNext() {
  const job = await transaction(reserve);
  if (!job) return;
  const letter = await render(job);
  await transaction(async (db) => {
    const { rowCount } = await db.query('UPDATE jobs SET done_at = now() WHERE id = $1 AND done_at IS NULL', [job.id]);
    if (FIXED && rowCount === 0) return;
    await db.query('INSERT INTO letters VALUES ($1, $2)', [job.recipient, letter]);
  });
}

serve({
  '/letters': ({ id, user, template }) =>
    transaction(async (db) => {
      await db.query('INSERT INTO jobs VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, user, template]);
    }),
});

for (let worker = 0; worker < WORKERS; worker++) poll(runNext);
