// Bug: a failed send is only logged, and the row is marked as sent.

const { acceptOrders, pollForever, toMessage } = require('../../shared/outbox.cjs');
const { connectProducer, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool();

async function publish(producer) {
  const { rows } = await pool.query('SELECT id, event_id, amount FROM outbox WHERE NOT sent ORDER BY id LIMIT 10');
  for (const row of rows) {
    try {
      await producer.send({ topic: 'orders', messages: [toMessage(row)] });
    } catch (error) {
      console.error(`The event ${row.event_id} was not sent:`, error.message);
    }
    await pool.query('UPDATE outbox SET sent = true WHERE id = $1', [row.id]);
  }
}

start(async () => {
  const producer = await connectProducer();
  acceptOrders(pool);
  await pollForever(() => publish(producer));
});
