// RIGHT: a payment is unique by its reference and is charged under its own id as idempotency key until the capture is saved; failed tries only add diagnostics.
import { call, poll, serve, sql, traceparent, tx } from '../lib.mjs';

poll(() =>
  tx(async (q) => {
    const [p] = await q(
      `SELECT * FROM payments WHERE state = 'pending' AND next_try_at <= now() ORDER BY created_at LIMIT 1 FOR UPDATE SKIP LOCKED`,
    );
    if (!p) return;
    const started = Date.now();
    let failure = null;
    try {
      await call(
        'POST',
        '/v1/charges',
        { reference: p.reference, amount: p.amount, currency: p.currency },
        { 'Idempotency-Key': p.id, traceparent: traceparent() },
      );
    } catch (e) {
      failure = e.message;
    }
    await q('INSERT INTO gateway_call_log (payment_id, succeeded, error, duration_ms) VALUES ($1, $2, $3, $4)', [
      p.id,
      !failure,
      failure,
      Date.now() - started,
    ]);
    if (failure)
      return q(
        `UPDATE payments SET retry_count = retry_count + 1, next_try_at = clock_timestamp() + least(retry_count + 1, 4) * interval '300 ms' WHERE id = $1`,
        [p.id],
      );
    await q(`UPDATE payments SET state = 'captured', captured_at = now() WHERE id = $1`, [p.id]);
    await q('INSERT INTO ledger_entries (payment_id, merchant, amount, fee) VALUES ($1, $2, $3, $4)', [
      p.id,
      p.merchant,
      p.amount,
      Math.round(p.amount * 0.02),
    ]);
  }),
);
serve({
  'POST /payments': async (b) => {
    await sql(
      'INSERT INTO payments (reference, merchant, amount, currency) VALUES ($1, $2, $3, $4) ON CONFLICT (reference) DO NOTHING',
      [b.reference, b.merchant, b.amount, b.currency],
    );
    return [202, { reference: b.reference }];
  },
});
