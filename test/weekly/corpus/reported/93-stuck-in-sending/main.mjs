// https://github.com/hexclave/hexclave/pull/1356
// A worker claims an email by setting the time at which sending started. If it dies before it finishes or releases the
// email, nothing clears that time, and the email stays in the sending state.
import { FIXED, log, poll, retry, serve, transaction } from '../lib.mjs';

const isName = (value) => typeof value === 'string' && /^[\w.@-]{1,200}$/.test(value);
const query = (sql, values) => transaction((db) => db.query(sql, values));

async function accept({ id, recipient, template }) {
  if (![id, recipient, template].every(isName)) return 400;
  await query('INSERT INTO emails VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, recipient, template]);
}

/** Returns the final status, or nothing if the call is worth repeating. */
async function send(email) {
  const response = await fetch(`${process.env.MAILER_URL}/messages`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': email.id },
    body: JSON.stringify(email),
    signal: AbortSignal.timeout(2000),
  });
  await response.arrayBuffer();
  if (response.ok) return 'sent';
  if ([400, 422].includes(response.status)) return 'rejected';
}

function release(condition, values) {
  return query(
    `UPDATE emails SET status = 'queued', started_at = NULL WHERE status = 'sending' AND ${condition}`,
    values,
  );
}

async function sendNext() {
  if (FIXED) await release(`started_at < now() - interval '3 seconds'`);
  const { rows } = await query(
    `UPDATE emails SET status = 'sending', started_at = now(), due_at = now() + interval '1 second'
     WHERE id = (
       SELECT id FROM emails WHERE status = 'queued' AND due_at <= now() ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED
     )
     RETURNING id, recipient, template, started_at::text`,
  );
  if (rows.length === 0) return false;
  const { started_at, ...email } = rows[0];
  const status = await send(email).catch(log);
  if (status) await retry(() => query('UPDATE emails SET status = $2 WHERE id = $1', [email.id, status]));
  else await retry(() => release('id = $1 AND started_at = $2', [email.id, started_at]));
  return true;
}

serve({ '/emails': accept });
poll(async () => {
  while (await sendNext());
});
