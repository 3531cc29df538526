// https://github.com/abpframework/abp/issues/17451
// The notice that an event was sent is raised when the event enters the outbox, and again when it really leaves.
import { enqueue, FIXED, publish, relay, serve, transaction } from '../lib.mjs';

function onSent(db, event) {
  return db.query('INSERT INTO order_activity (order_id, note) VALUES ($1, $2)', [event.order_id, 'sent to warehouse']);
}

serve({
  '/orders': ({ id, customer, total }) =>
    transaction(async (db) => {
      const { rowCount } = await db.query('INSERT INTO orders VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
        id,
        customer,
        total,
      ]);
      if (rowCount === 0) return;
      const event = { event_id: `placed-${id}`, order_id: id, total };
      await enqueue(db, 'order-events', id, event);
      if (!FIXED) await onSent(db, event);
    }),
});

relay(async (row, db) => {
  await publish(row);
  await onSent(db, row.payload);
});
