// Correct: one transaction locks a batch, sends it and marks it.

const { acceptOrders, pollForever, toMessage } = require('../../shared/outbox.cjs');
const { connectProducer, inTransaction, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool();

function publish(producer) {
  return inTransaction(pool, async (client) => {
    const { rows } = await client.query(
      'SELECT id, event_id, amount FROM outbox WHERE NOT sent ORDER BY id LIMIT 10 FOR UPDATE SKIP LOCKED',
    );
    if (rows.length === 0) return;
    await producer.send({ topic: 'orders', messages: rows.map(toMessage) });
    await client.query('UPDATE outbox SET sent = true WHERE id = ANY($1)', [rows.map((row) => row.id)]);
  });
}

start(async () => {
  const producer = await connectProducer();
  acceptOrders(pool);
  await pollForever(() => publish(producer));
});
