// https://github.com/KanishJebaMathewM/Truxify/issues/11209
// The relay hands each row to a bus in the same process. The bus catches the errors of its listeners, and the relay
// marks the row as sent whatever the bus says.
import { enqueue, FIXED, firstTime, log, relay, serve, transaction } from '../lib.mjs';

const creditCarrier = (event) =>
  transaction(async (db) => {
    if (!(await firstTime(db, event.event_id))) return;
    await db.query(
      `INSERT INTO wallets VALUES ($1, $2)
       ON CONFLICT (carrier) DO UPDATE SET balance = wallets.balance + excluded.balance`,
      [event.carrier, event.fee],
    );
  });

const listeners = { delivered: [creditCarrier] };

/** Never throws. Says whether the event had listeners and all of them succeeded. */
async function notify(topic, event) {
  const results = await Promise.allSettled((listeners[topic] ?? []).map((listener) => listener(event)));
  const failures = results.filter(({ status }) => status === 'rejected');
  for (const { reason } of failures) log(reason);
  return results.length > 0 && failures.length === 0;
}

serve({
  '/deliveries': ({ id, carrier, fee }) =>
    transaction(async (db) => {
      const { rowCount } = await db.query('INSERT INTO deliveries VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
        id,
        carrier,
        fee,
      ]);
      if (rowCount === 1) await enqueue(db, 'delivered', id, { event_id: `delivered-${id}`, carrier, fee });
    }),
});

relay(async ({ id, topic, payload }) => {
  const handled = await notify(topic, payload);
  if (FIXED && !handled) throw new Error(`row ${id} was not handled`);
});
