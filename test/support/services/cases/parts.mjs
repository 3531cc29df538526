import { randomUUID } from 'node:crypto';

export const people = [
  { id: 'e1', user: 'anna', n: 2 },
  { id: 'e2', user: 'boris', n: 3 },
];

export const numbers = [
  { id: 'e1', user_id: 11, unit_id: 21, n: 500 },
  { id: 'e2', user_id: 12, unit_id: 22, n: 700 },
];

export const outbox = (type = 'jsonb') =>
  `CREATE TABLE outbox (id bigserial PRIMARY KEY, payload ${type}, sent_at timestamptz);`;

export async function relay(ask, send) {
  for (const { id, payload } of await ask('SELECT * FROM outbox WHERE sent_at IS NULL ORDER BY id')) {
    await send('out', { value: Buffer.isBuffer(payload) ? payload : JSON.stringify(payload) });
    await ask('UPDATE outbox SET sent_at = now() WHERE id = $1', id);
  }
}

/** An order and its event, in the same transaction. */
export const withOutbox = {
  hasInbox: true,
  sql: `${outbox()} CREATE TABLE orders (customer text);`,
  relay,
  async handle(ask, { user }) {
    await ask('INSERT INTO orders VALUES ($1)', user);
    await ask('INSERT INTO outbox (payload) VALUES ($1)', { event_id: randomUUID(), customer: user });
  },
};

export const withOrders = {
  hasInbox: true,
  sql: 'CREATE TABLE orders (customer text, amount int);',
  handle: (ask, { user, n }) => ask('INSERT INTO orders VALUES ($1, $2)', user, n),
};

export async function post(path, body, headers = {}) {
  const response = await fetch(process.env.PEER + path, { method: 'POST', headers, body: JSON.stringify(body) });
  await response.arrayBuffer();
  if (!response.ok) throw new Error(`the peer has answered ${response.status}`);
}

function varint(number) {
  const rest = BigInt(number) >> 7n;
  const low = Number(BigInt(number) & 127n);
  return rest === 0n ? [low] : [low | 128, ...varint(rest)];
}

/** A Protobuf message whose fields have the numbers 1, 2 and so on. */
export function protobuf(...values) {
  const fields = values.flatMap((value, at) =>
    typeof value === 'number'
      ? [(at + 1) << 3, ...varint(value)]
      : [((at + 1) << 3) | 2, ...varint(Buffer.from(value).length), ...Buffer.from(value)],
  );
  return Buffer.from(fields);
}
