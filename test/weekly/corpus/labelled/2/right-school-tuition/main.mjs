// Holds: one invoice per family and term; the debit carries a key made of those two and is retried until the invoice is marked paid. gateway_calls is only diagnostics.
import { call, consume, db, one, poll, tx } from '../lib.mjs';

const psp = process.env.PSP_URL;
let session;
async function token() {
  if (!session || session.until < Date.now()) {
    const r = await call(`${psp}/oauth/token`, {
      grant_type: 'client_credentials',
      client_id: 'school',
      client_secret: 'test',
    });
    session = { value: r.access_token, until: Date.now() + (r.expires_in - 60) * 1000 };
  }
  return session.value;
}

poll(() =>
  tx(async (c) => {
    const i = await one(
      c,
      `SELECT * FROM invoices WHERE status = 'open' AND run_after <= now() ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED`,
    );
    if (!i) return;
    const started = Date.now();
    let error = null;
    try {
      await call(
        `${psp}/debits`,
        { mandate: i.mandate, amountCents: i.amount_cents, reference: `INV-${i.id}` },
        { Authorization: `Bearer ${await token()}`, 'Idempotency-Key': `${i.family}:${i.term}` },
      );
    } catch (e) {
      error = e.message;
    }
    await c.query('INSERT INTO gateway_calls (invoice_id, ok, detail, took_ms) VALUES ($1, $2, $3, $4)', [
      i.id,
      !error,
      error,
      Date.now() - started,
    ]);
    await c.query(
      error
        ? `UPDATE invoices SET run_after = clock_timestamp() + interval '600 ms' WHERE id = $1`
        : `UPDATE invoices SET status = 'paid', paid_at = now() WHERE id = $1`,
      [i.id],
    );
  }),
);

await consume('tuition', 'fees-due', (f) =>
  db.query(
    'INSERT INTO invoices (family, term, amount_cents, mandate) VALUES ($1, $2, $3, $4) ON CONFLICT (family, term) DO NOTHING',
    [f.family, f.term, f.amountCents, f.mandate],
  ),
);
