// Bug: extending the membership and marking the payment applied are two commits. Fault: a kill after the extension commits, or its lost reply. Damage: memberships.expires_at is extended twice for one payment.
import { consume, db, one } from '../lib.mjs';

await consume('memberships', 'plan-payments', async (p) => {
  await db.query(
    'INSERT INTO plan_payments (payment_id, patient, amount_cents) VALUES ($1, $2, $3) ON CONFLICT (payment_id) DO NOTHING',
    [p.paymentId, p.patient, p.amountCents],
  );
  if ((await one(db, 'SELECT applied FROM plan_payments WHERE payment_id = $1', [p.paymentId])).applied) return;
  await db.query(
    'UPDATE memberships SET expires_at = greatest(expires_at, now()) + make_interval(days => $2), updated_at = now() WHERE patient = $1',
    [p.patient, p.days],
  );
  await db.query('UPDATE plan_payments SET applied = true WHERE payment_id = $1', [p.paymentId]);
});
