// RIGHT: the order, its lines and its event commit together under a unique checkout key; the relay marks only after the send and resends with the same event id.
import { randomBytes } from 'node:crypto';
import { poll, producer, serve, tx } from '../lib.mjs';

const send = await producer();
serve({
  'POST /orders': (b, h) =>
    tx(async (q) => {
      const prices = Object.fromEntries((await q('SELECT * FROM products')).rows.map((p) => [p.sku, p.price_cents]));
      const total = b.lines.reduce((s, l) => s + prices[l.sku] * l.qty, 0);
      const {
        rows: [o],
      } = await q(
        'INSERT INTO orders (checkout_key, email, total_cents) VALUES ($1,$2,$3) ON CONFLICT (checkout_key) DO NOTHING RETURNING *',
        [h['idempotency-key'], b.email, total],
      );
      if (!o)
        return [
          200,
          (await q('SELECT public_id AS id FROM orders WHERE checkout_key = $1', [h['idempotency-key']])).rows[0],
        ];
      for (const l of b.lines)
        await q('INSERT INTO order_lines (order_id, sku, qty) VALUES ($1,$2,$3)', [o.id, l.sku, l.qty]);
      await q('INSERT INTO outbox (aggregate_id, payload, trace_id) VALUES ($1,$2,$3)', [
        o.public_id,
        { type: 'OrderPlaced', orderId: o.public_id, email: o.email, totalCents: total, payBy: o.pay_by },
        randomBytes(16).toString('hex'),
      ]);
      return [201, { id: o.public_id }];
    }),
});
poll(() =>
  tx(async (q) => {
    const {
      rows: [e],
    } = await q('SELECT * FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 1 FOR UPDATE');
    if (!e) return;
    try {
      await send(
        'order-events',
        e.aggregate_id,
        { eventId: e.event_id, ...e.payload },
        { traceparent: `00-${e.trace_id}-${randomBytes(8).toString('hex')}-01` },
      );
    } catch (err) {
      return q('UPDATE outbox SET attempts = attempts + 1, last_error = $2 WHERE id = $1', [e.id, err.message]);
    }
    await q('UPDATE outbox SET attempts = attempts + 1, published_at = now() WHERE id = $1', [e.id]);
  }),
);
