// The work of the consumers.
import { pool, transaction } from './database.mjs';

export const stockTable = 'stock (product text PRIMARY KEY, reserved int NOT NULL)';
export const inboxTable = 'inbox (event_id text PRIMARY KEY, received_at timestamptz NOT NULL DEFAULT now())';

export function reserve(db, { product, amount }) {
  return db.query(
    'INSERT INTO stock VALUES ($1, $2) ON CONFLICT (product) DO UPDATE SET reserved = stock.reserved + $2',
    [product, amount],
  );
}

/** Only atomic if `db` is in a transaction. */
export async function markAndReserve(db, event) {
  const { rowCount } = await db.query('INSERT INTO inbox (event_id) VALUES ($1) ON CONFLICT DO NOTHING', [event.id]);
  if (rowCount === 1) await reserve(db, event);
}

export function reserveOnce(event) {
  return transaction((db) => markAndReserve(db, event));
}

export async function insertAndReserve(db, event) {
  await db.query('INSERT INTO inbox (event_id) VALUES ($1)', [event.id]);
  await reserve(db, event);
}

export async function isInInbox(db, event) {
  return (await db.query('SELECT 1 FROM inbox WHERE event_id = $1', [event.id])).rowCount > 0;
}

export async function chargeAndReserve(event, headers) {
  if (await isInInbox(pool, event)) return;
  const response = await fetch(`${process.env.PAYMENTS_URL}/charges`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify({ product: event.product, amount: event.amount }),
  });
  await response.arrayBuffer();
  if (!response.ok) throw new Error(`payments answered ${response.status}`);
  await reserveOnce(event);
}
