// WRONG: the idempotency key includes the try number; after a lost reply of the gateway the next try has a new key, and the customer is refunded twice.
import { call, consume, poll, sql, traceparent, tx } from '../lib.mjs';

poll(() =>
  tx(async (q) => {
    const [r] = await q(
      'SELECT * FROM refunds WHERE status = 0 AND run_after <= now() ORDER BY created_at LIMIT 1 FOR UPDATE SKIP LOCKED',
    );
    if (!r) return;
    try {
      await call(
        'POST',
        '/v1/refunds',
        { charge: r.charge, amount: r.amount },
        { 'Idempotency-Key': `${r.id}-${r.tries}`, traceparent: traceparent() },
      );
    } catch (e) {
      return q(
        `UPDATE refunds SET tries = tries + 1, last_error = $2, run_after = clock_timestamp() + interval '500 ms' WHERE id = $1`,
        [r.id, e.message],
      );
    }
    await q('UPDATE refunds SET status = 1, refunded_at = now() WHERE id = $1', [r.id]);
  }),
);
await consume('refunds', 'returns', (e) =>
  sql('INSERT INTO refunds (rma, charge, amount) VALUES ($1, $2, $3) ON CONFLICT (rma) DO NOTHING', [
    e.rma,
    e.charge,
    e.amount,
  ]),
);
