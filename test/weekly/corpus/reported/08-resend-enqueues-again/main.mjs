// https://github.com/nextcloud/mail/pull/6204
// Sending a message that still waits in the outbox adds a second row for it, where the first should be updated.
import { enqueue, FIXED, post, relay, serve, transaction } from '../lib.mjs';

serve({
  '/messages/send': ({ id, recipient, subject }) =>
    transaction(async (db) => {
      await db.query('INSERT INTO messages VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, recipient, subject]);
      await db.query('SELECT 1 FROM messages WHERE id = $1 FOR UPDATE', [id]);
      const { rows } = await db.query('SELECT sent_at FROM outbox WHERE key = $1 FOR UPDATE', [id]);
      if (rows.some((row) => row.sent_at)) return;
      await db.query('UPDATE messages SET recipient = $2, subject = $3 WHERE id = $1', [id, recipient, subject]);
      if (FIXED && rows.length > 0) {
        await db.query('UPDATE outbox SET payload = $2 WHERE key = $1', [id, { recipient, subject }]);
      } else {
        await enqueue(db, 'mails', id, { recipient, subject });
      }
    }),
});

relay((row) => post(`${process.env.MAILER_URL}/${row.topic}`, row.event_id, row.payload));
