// RIGHT: appointment and text job commit together under a unique booking ref; the leased job is retried until accepted, always with its row id as idempotency key; a login has no business effect.
import { call, consume, poll, q, tx } from '../lib.mjs';

await consume('dental-notifier', 'appointments', (m) =>
  tx(async (q) => {
    const {
      rows: [a],
    } = await q(
      'INSERT INTO appointments (booking_ref, dentist, starts_at) VALUES ($1,$2,$3) ON CONFLICT (booking_ref) DO NOTHING RETURNING id',
      [m.bookingRef, m.dentist, m.startsAt],
    );
    if (a)
      await q('INSERT INTO text_messages (appointment_id, phone, body) VALUES ($1,$2,$3)', [
        a.id,
        m.phone,
        `Booking ${m.bookingRef} with ${m.dentist} is confirmed.`,
      ]);
  }),
);
let token;
poll(async () => {
  const {
    rows: [t],
  } = await q(`UPDATE text_messages SET tries = tries + 1, run_after = now() + interval '1.5 seconds'
    WHERE id = (SELECT id FROM text_messages WHERE status = 'pending' AND run_after <= now() ORDER BY run_after LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *`);
  if (!t) return;
  try {
    token ??= (
      await call(`${process.env.SSO_URL}/oauth/token`, { grant_type: 'client_credentials', client_id: 'dental' })
    ).access_token;
    await call(
      `${process.env.SMS_URL}/v1/messages`,
      { to: t.phone, text: t.body },
      { authorization: `Bearer ${token}`, 'idempotency-key': t.id },
    );
  } catch (e) {
    if (e.status === 401) token = undefined;
    return q(`UPDATE text_messages SET failure_reason = $2 WHERE id = $1 AND status = 'pending'`, [t.id, e.message]);
  }
  await q(`UPDATE text_messages SET status = 'sent', sent_at = now() WHERE id = $1 AND status = 'pending'`, [t.id]);
});
