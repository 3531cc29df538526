// https://github.com/Particular/NServiceBus/issues/3070
// The outbox stores the outgoing messages under the id of the incoming one. A duplicate does not reach the handler, but
// its stored messages are dispatched again, even if they are marked as dispatched.
import { decode, FIXED, keepConsumer, publish, retry, transaction } from '../lib.mjs';

/** Returns the outbox row of the event, and runs the handler if the row is new. */
async function handleOnce(db, { event_id, order, customer, amount }) {
  const outgoing = [{ topic: 'invoices', key: customer, payload: { event_id: `invoiced-${event_id}`, order, amount } }];
  const { rowCount } = await db.query('INSERT INTO outbox VALUES ($1, $2) ON CONFLICT DO NOTHING', [
    event_id,
    JSON.stringify(outgoing),
  ]);
  if (rowCount === 1) await db.query('INSERT INTO invoices VALUES ($1, $2, $3)', [order, customer, amount]);
  const { rows } = await db.query('SELECT * FROM outbox WHERE incoming_id = $1', [event_id]);
  return rows[0];
}

async function receive(event) {
  const row = await transaction((db) => handleOnce(db, event));
  if (FIXED && row.dispatched_at) return;
  for (const message of row.outgoing) await publish(message);
  await transaction((db) =>
    db.query('UPDATE outbox SET dispatched_at = now() WHERE incoming_id = $1', [row.incoming_id]),
  );
}

keepConsumer('billing', 'orders', (consumer) =>
  consumer.run({
    eachMessage: async ({ message, heartbeat }) => {
      const event = decode(message);
      if (event) await retry(() => receive(event), heartbeat);
    },
  }),
);
