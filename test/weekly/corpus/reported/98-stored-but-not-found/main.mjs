// https://github.com/mozilla-services/pushgo/issues/206
// A push server stores a notification, and tries to deliver it at once. If the device is unavailable, the sender gets
// 404, although the notification was accepted and is delivered later.
import { FIXED, log, poll, serve, transaction } from '../lib.mjs';

const isName = (value) => typeof value === 'string' && /^[\w.@-]{1,200}$/.test(value);

/** Returns the notification's new status. */
async function push({ id, device, subject }) {
  const response = await fetch(`${process.env.GATEWAY_URL}/pushes`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': id },
    body: JSON.stringify({ id, device, subject }),
    signal: AbortSignal.timeout(5000),
  });
  await response.arrayBuffer();
  if (response.ok) return 'delivered';
  return [400, 422].includes(response.status) ? 'rejected' : 'pending';
}

/** Returns the status of the first matching notification, after one attempt if it was pending. */
async function deliver(db, selection, values) {
  const [row] = (await db.query(`SELECT * FROM notifications WHERE ${selection}`, values)).rows;
  if (row?.status !== 'pending') return row?.status;
  const status = (await push(row).catch(log)) ?? 'pending';
  await db.query(
    `UPDATE notifications SET status = $2, due_at = clock_timestamp() + interval '1 second' WHERE id = $1`,
    [row.id, status],
  );
  return status;
}

async function accept({ id, device, subject }) {
  const values = [id, device, subject];
  if (!values.every(isName)) return 400;
  await transaction((db) => db.query('INSERT INTO notifications VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', values));
  const status = await transaction((db) => deliver(db, 'id = $1 FOR UPDATE', [id])).catch(log);
  if (status === 'delivered') return 200;
  return FIXED ? 202 : 404;
}

const NEXT_DUE = `status = 'pending' AND due_at <= now() ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED`;

serve({ '/notifications': accept });
poll(async () => {
  while (await transaction((db) => deliver(db, NEXT_DUE)));
});
