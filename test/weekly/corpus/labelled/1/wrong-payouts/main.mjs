// WRONG: every claim of the job writes a new idempotency key. Fault: kill after the HTTP call, or its reply lost. Damage: the payment rail gets the payout twice under two keys; the tables look right.
import { call, poll, q, serve, tx } from '../lib.mjs';

serve({
  'POST /withdrawals': (b) =>
    tx(async (q) => {
      if (
        (
          await q(
            'INSERT INTO withdrawals (client_ref, account, to_iban, amount) VALUES ($1,$2,$3,$4) ON CONFLICT (client_ref) DO NOTHING',
            [b.clientRef, b.account, b.toIban, b.amount],
          )
        ).rowCount
      )
        await q('UPDATE savings_accounts SET balance = balance - $2 WHERE number = $1', [b.account, b.amount]);
      return [202, { clientRef: b.clientRef }];
    }),
});
poll(async () => {
  const {
    rows: [w],
  } =
    await q(`UPDATE withdrawals SET request_key = gen_random_uuid(), retry_count = retry_count + 1, locked_until = now() + interval '1.5 seconds'
    WHERE id = (SELECT id FROM withdrawals WHERE status = 'queued' AND locked_until <= now() ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *`);
  if (!w) return;
  await call(
    `${process.env.RAILS_URL}/credit-transfers`,
    { iban: w.to_iban, amount: w.amount, currency: 'EUR' },
    { 'Idempotency-Key': w.request_key },
  );
  await q(`UPDATE withdrawals SET status = 'paid', paid_at = now() WHERE id = $1`, [w.id]);
});
