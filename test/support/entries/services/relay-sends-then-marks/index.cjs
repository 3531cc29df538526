// Correct: a row is marked only after Kafka has acknowledged its event.

const { acceptOrders, pollForever, toMessage } = require('../../shared/outbox.cjs');
const { connectProducer, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool();

async function publish(producer) {
  const { rows } = await pool.query('SELECT id, event_id, amount FROM outbox WHERE NOT sent ORDER BY id LIMIT 10');
  for (const row of rows) {
    await producer.send({ topic: 'orders', messages: [toMessage(row)] });
    await pool.query('UPDATE outbox SET sent = true WHERE id = $1', [row.id]);
  }
}

start(async () => {
  const producer = await connectProducer();
  acceptOrders(pool);
  await pollForever(() => publish(producer));
});
