// RIGHT: inbox row, order and outbox row commit together; the relay marks only after the send and resends the same stored event id.
import { consume, poll, producer, traceparent, tx } from '../lib.mjs';

const send = await producer();
poll(() =>
  tx(async (q) => {
    const [m] = await q('SELECT * FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 1 FOR UPDATE');
    if (!m) return;
    try {
      await send(
        'order-events',
        m.aggregate_id,
        { eventId: m.event_id, occurredAt: m.created_at, ...m.payload },
        { traceparent: traceparent() },
      );
    } catch (e) {
      return q('UPDATE outbox SET attempts = attempts + 1, last_error = $2 WHERE id = $1', [m.id, e.message]);
    }
    await q('UPDATE outbox SET attempts = attempts + 1, published_at = now() WHERE id = $1', [m.id]);
  }),
);
await consume('orders', 'checkouts', (e) =>
  tx(async (q) => {
    if (
      !(
        await q('INSERT INTO processed_messages (message_id) VALUES ($1) ON CONFLICT DO NOTHING RETURNING 1', [
          e.messageId,
        ])
      ).length
    )
      return;
    const total = e.items.reduce((s, i) => s + i.qty * i.priceCents, 0);
    const [o] = await q(
      'INSERT INTO orders (cart_id, customer, total_cents) VALUES ($1, $2, $3) RETURNING id, order_no',
      [e.cartId, e.customer, total],
    );
    await q('INSERT INTO outbox (aggregate_id, payload) VALUES ($1, $2)', [
      o.id,
      { type: 'OrderPlaced', orderId: o.id, orderNo: o.order_no, customer: e.customer, totalCents: total },
    ]);
  }),
);
