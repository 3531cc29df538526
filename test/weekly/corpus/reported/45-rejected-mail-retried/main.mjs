// https://github.com/nextcloud/mail/issues/8166
// A message that the mail server rejects is never marked as failed, so the background job sends it again on every run.
import { FIXED, log, poll, serve, transaction } from '../lib.mjs';

/** These statuses say that the message itself is invalid, so a retry cannot succeed. */
const REJECTED = [400, 413, 422];

/** Returns the new status of the message. */
async function send({ id, recipient, subject }) {
  try {
    const response = await fetch(`${process.env.MAIL_URL}/send`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'idempotency-key': id },
      body: JSON.stringify({ to: recipient, subject }),
      signal: AbortSignal.timeout(5000),
    });
    await response.arrayBuffer();
    if (response.ok) return 'sent';
    log(`the mail server answered ${response.status}`);
    if (FIXED && REJECTED.includes(response.status)) return 'failed';
  } catch (error) {
    log(error);
  }
  return 'pending';
}

serve({
  '/messages': ({ id, to, subject }) =>
    transaction(async (db) => {
      await db.query('INSERT INTO outbox VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, to, subject]);
    }),
});

poll(() =>
  transaction(async (db) => {
    const { rows } = await db.query(
      `SELECT * FROM outbox WHERE status = 'pending' AND due_at <= now()
       ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED`,
    );
    if (rows.length === 0) return;
    await db.query("UPDATE outbox SET status = $2, due_at = clock_timestamp() + interval '1 second' WHERE id = $1", [
      rows[0].id,
      await send(rows[0]),
    ]);
  }),
);
