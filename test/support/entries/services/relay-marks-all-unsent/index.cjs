// Bug: the UPDATE also marks the rows that were inserted after the SELECT, and were never sent.

const { acceptOrders, pollForever, toMessage } = require('../../shared/outbox.cjs');
const { connectProducer, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool();

async function publish(producer) {
  const { rows } = await pool.query('SELECT event_id, amount FROM outbox WHERE NOT sent ORDER BY id');
  if (rows.length === 0) return;
  await producer.send({ topic: 'orders', messages: rows.map(toMessage) });
  await pool.query('UPDATE outbox SET sent = true WHERE NOT sent');
}

start(async () => {
  const producer = await connectProducer();
  acceptOrders(pool);
  await pollForever(() => publish(producer));
});
