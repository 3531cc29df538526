// Holds: the checkout key is unique, the order and its event commit together, and the relay marks after sending and resends the same event id.
import { one, poll, publish, serve, tx } from '../lib.mjs';

serve({
  'POST /orders': (b, h) =>
    tx(async (c) => {
      const key = h['idempotency-key'];
      const o = await one(
        c,
        `INSERT INTO orders (checkout_key, customer, sku, qty, total_cents)
      SELECT $1, $2, sku, $4::int, price_cents * $4::int FROM products WHERE sku = $3 ON CONFLICT (checkout_key) DO NOTHING RETURNING *`,
        [key, b.customer, b.sku, b.qty],
      );
      if (o)
        await c.query('INSERT INTO outbox (aggregate_key, payload) VALUES ($1, $2)', [
          o.customer,
          {
            type: 'OrderPlaced',
            orderId: o.id,
            orderNo: o.order_no,
            customer: o.customer,
            totalCents: o.total_cents,
            payBy: o.pay_by,
          },
        ]);
      const found = await one(c, 'SELECT id, order_no FROM orders WHERE checkout_key = $1', [key]);
      return found ? [201, found] : [422, { error: 'unknown product' }];
    }),
});

poll(() =>
  tx(async (c) => {
    const m = await one(
      c,
      'SELECT * FROM outbox WHERE published_at IS NULL AND next_attempt_at <= now() ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED',
    );
    if (!m) return;
    try {
      await publish('order-events', m.aggregate_key, { eventId: m.event_id, ...m.payload });
    } catch (e) {
      return c.query(
        `UPDATE outbox SET attempts = attempts + 1, last_error = $2, next_attempt_at = clock_timestamp() + interval '500 ms' WHERE id = $1`,
        [m.id, e.message],
      );
    }
    await c.query('UPDATE outbox SET attempts = attempts + 1, published_at = now() WHERE id = $1', [m.id]);
  }),
);
