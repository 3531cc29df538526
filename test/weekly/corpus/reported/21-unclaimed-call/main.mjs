// https://github.com/mcguirllazich-afk/v1-control/issues/66
// The worker neither claims a task nor gives its key to the platform. A second worker, or a new attempt after a
// failed write-back, makes a second draft.
import { FIXED, poll, serve, transaction } from '../lib.mjs';

async function createDraft({ id, title }) {
  const response = await fetch(`${process.env.PLATFORM_URL}/drafts`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...(FIXED && { 'idempotency-key': `draft-${id}` }) },
    body: JSON.stringify({ title }),
    signal: AbortSignal.timeout(5000),
  });
  await response.arrayBuffer();
  if (!response.ok) throw new Error(`the platform answered ${response.status}`);
}

serve({
  '/articles': ({ id, title }) =>
    transaction(async (db) => {
      const { rowCount } = await db.query('INSERT INTO articles VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, title]);
      if (rowCount === 1) await db.query('INSERT INTO outbox (id) VALUES ($1)', [id]);
    }),
});

poll(() =>
  transaction(async (db) => {
    const claim = FIXED ? 'FOR UPDATE SKIP LOCKED' : '';
    const { rows } = await db.query(
      `SELECT * FROM outbox JOIN articles USING (id) WHERE sent_at IS NULL ORDER BY created_at LIMIT 1 ${claim}`,
    );
    if (rows.length === 0) return;
    await createDraft(rows[0]);
    await db.query('UPDATE articles SET drafted = true WHERE id = $1', [rows[0].id]);
    await db.query('UPDATE outbox SET sent_at = now() WHERE id = $1', [rows[0].id]);
  }),
);
