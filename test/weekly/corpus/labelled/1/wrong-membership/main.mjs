// WRONG: the membership is extended even when the payment was already recorded. Fault: any redelivery (kill after COMMIT, duplicate). Damage: only memberships.expires_at, a paid period too far.
import { consume, tx } from '../lib.mjs';

await consume('delivery-club', 'club-payments', (m) =>
  tx(async (q) => {
    await q(
      'INSERT INTO payments (payment_id, customer, amount_cents) VALUES ($1,$2,$3) ON CONFLICT (payment_id) DO NOTHING',
      [m.paymentId, m.customer, m.amountCents],
    );
    await q(
      `INSERT INTO memberships (customer, expires_at) VALUES ($1, now() + make_interval(days => $2))
    ON CONFLICT (customer) DO UPDATE SET expires_at = greatest(memberships.expires_at, now()) + make_interval(days => $2), updated_at = now()`,
      [m.customer, m.days],
    );
  }),
);
