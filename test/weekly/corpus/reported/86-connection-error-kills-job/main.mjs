// https://github.com/getlago/lago-api/pull/2155
// A payment job is retried only after the errors on its list, and a failed connection to the provider is not on it.
// The job is then dead, and its invoice stays unpaid.
import { FIXED, log, poll, serve, transaction } from '../lib.mjs';

class ConnectionError extends Error {}
class ProviderBusy extends Error {}

const RETRY_ON = FIXED ? [ProviderBusy, ConnectionError] : [ProviderBusy];

async function issue(db, { id, customer, amount }) {
  if (typeof id !== 'string' || typeof customer !== 'string' || !Number.isSafeInteger(amount)) return 400;
  const invoice = [id, customer, amount];
  const { rowCount } = await db.query('INSERT INTO invoices VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', invoice);
  if (rowCount === 1) await db.query('INSERT INTO jobs (invoice) VALUES ($1)', [id]);
}

/** Gives the invoice's new payment status. */
async function charge({ invoice, customer, amount }) {
  let response;
  try {
    response = await fetch(`${process.env.PAYMENTS_URL}/payments`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'idempotency-key': invoice },
      body: JSON.stringify({ invoice, customer, amount }),
      signal: AbortSignal.timeout(5000),
    });
    await response.arrayBuffer();
  } catch (error) {
    throw new ConnectionError(error.message);
  }
  if (response.ok) return 'paid';
  if ([400, 402, 422].includes(response.status)) return 'declined';
  throw new ProviderBusy(`the provider answered ${response.status}`);
}

async function runNext(db) {
  const { rows } = await db.query(
    `SELECT invoice, customer, amount::float8 FROM jobs JOIN invoices ON id = invoice
     WHERE status = 'queued' AND due_at <= now() ORDER BY due_at LIMIT 1 FOR UPDATE OF jobs SKIP LOCKED`,
  );
  const [job] = rows;
  if (!job) return;
  let payment;
  try {
    payment = await charge(job);
  } catch (error) {
    log(error);
    await db.query(
      `UPDATE jobs SET status = $2, attempts = attempts + 1,
       due_at = clock_timestamp() + least(attempts + 1, 5) * interval '1 second' WHERE invoice = $1`,
      [job.invoice, RETRY_ON.some((type) => error instanceof type) ? 'queued' : 'dead'],
    );
    return;
  }
  await db.query('UPDATE invoices SET payment = $2 WHERE id = $1', [job.invoice, payment]);
  await db.query('DELETE FROM jobs WHERE invoice = $1', [job.invoice]);
}

serve({ '/invoices': (invoice) => transaction((db) => issue(db, invoice)) });
poll(() => transaction(runNext));
