import type { WriteStrategy } from './place-order.ts';

const saveOrder = [
  'INSERT INTO orders (id, customer_id, status)',
  "  VALUES (:order_id, :customer_id, 'pending')",
  '  ON CONFLICT (id) DO NOTHING RETURNING id  -- saveOrder',
];
const saveOutbox = [
  '  INSERT INTO outbox (id, aggregate_type, aggregate_id, event_type, payload)',
  "    VALUES (gen_random_uuid(), 'order', :order_id,",
  "      'OrderPlaced', :payload)  -- saveOutbox",
];

/** The order service as inline code, for readers. */
export function buildOrderListing(strategy: WriteStrategy, topic: string | null): string[] {
  if (strategy === 'outbox') return ['BEGIN', ...saveOrder, 'if row', ...saveOutbox, 'end', 'COMMIT'];
  const transaction = ['BEGIN', ...saveOrder, 'COMMIT'];
  const send = `send to ${topic} key :order_id`;
  return strategy === 'dual-db-first' ? [...transaction, send] : [send, ...transaction];
}
