// https://github.com/RamaAditya49/titen/issues/32
// A failed webhook is saved as a pending delivery with a retry time, but the worker selects only events that have no
// delivery yet. The retry never happens. The call also has no deadline, so a silent receiver holds up later events.
import { FIXED, log, poll, serve, transaction } from '../lib.mjs';

const MAX_ATTEMPTS = 30;

async function record(db, { id, type, subject }) {
  if (![id, type, subject].every((value) => typeof value === 'string')) return 400;
  await db.query('INSERT INTO events VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, type, subject]);
}

async function notify({ id, type, subject }) {
  const response = await fetch(`${process.env.RECEIVER_URL}/hooks`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': id },
    body: JSON.stringify({ id, type, subject }),
    signal: FIXED ? AbortSignal.timeout(5000) : undefined,
  });
  await response.arrayBuffer();
  return response.ok;
}

async function deliverNext(db) {
  const { rows } = await db.query(
    `SELECT id, type, subject FROM events LEFT JOIN deliveries ON event = id
     WHERE event IS NULL ${FIXED ? `OR status = 'pending' AND next_retry_at <= now()` : ''}
     ORDER BY coalesce(next_retry_at, created_at) LIMIT 1 FOR UPDATE OF events SKIP LOCKED`,
  );
  const [event] = rows;
  if (!event) return false;
  // Another worker may have made an attempt between the snapshot and the lock.
  const [earlier] = (await db.query('SELECT status, attempts FROM deliveries WHERE event = $1', [event.id])).rows;
  if (earlier && earlier.status !== 'pending') return true;
  const attempts = (earlier?.attempts ?? 0) + 1;
  let status = 'delivered';
  if (!(await notify(event).catch(log))) status = attempts < MAX_ATTEMPTS ? 'pending' : 'failed';
  await db.query(
    `INSERT INTO deliveries VALUES ($1, $2, $3, clock_timestamp() + $4 * interval '1 second')
     ON CONFLICT (event) DO UPDATE SET status = $2, attempts = $3, next_retry_at = excluded.next_retry_at`,
    [event.id, status, attempts, status === 'pending' ? attempts : null],
  );
  return true;
}

serve({ '/events': (event) => transaction((db) => record(db, event)) });
poll(async () => {
  while (await transaction(deliverNext));
});
