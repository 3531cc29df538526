// https://github.com/nextcloud/mail/issues/13421
// Sending takes two requests: one stores the mail, the other sends it. The stored mail has no due time, so the
// background sender never sees it if the second request does not get through.
import { FIXED, poll, post, serve, transaction } from '../lib.mjs';

async function deliver(db, { id, recipient, subject }) {
  await post(`${process.env.MAILER_URL}/mails`, id, { recipient, subject });
  await db.query('UPDATE mail_outbox SET sent_at = now() WHERE id = $1', [id]);
}

serve({
  '/outbox': ({ id, recipient, subject, send_at }) =>
    transaction(async (db) => {
      const due = send_at ?? (FIXED ? new Date(Date.now() + 1000) : null);
      const { rowCount } = await db.query('INSERT INTO mails VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
        id,
        recipient,
        subject,
      ]);
      if (rowCount === 1) await db.query('INSERT INTO mail_outbox (id, send_at) VALUES ($1, $2)', [id, due]);
    }),
  '/outbox/send': ({ id }) =>
    transaction(async (db) => {
      const { rows } = await db.query('SELECT * FROM mail_outbox JOIN mails USING (id) WHERE id = $1 FOR UPDATE', [id]);
      if (rows.length === 0) return 404;
      if (!rows[0].sent_at) await deliver(db, rows[0]);
    }),
});

poll(() =>
  transaction(async (db) => {
    const { rows } = await db.query(
      `SELECT * FROM mail_outbox JOIN mails USING (id)
       WHERE sent_at IS NULL AND send_at <= now()
       ORDER BY send_at LIMIT 1 FOR UPDATE SKIP LOCKED`,
    );
    if (rows.length === 1) await deliver(db, rows[0]);
  }),
);
