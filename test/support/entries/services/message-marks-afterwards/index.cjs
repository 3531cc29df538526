// Bug: the inbox row is written after the payment, in another transaction. A redelivery in between pays twice.

const { consumeOrders, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool();

async function eachMessage({ message }) {
  const order = JSON.parse(message.value);
  const inbox = await pool.query('SELECT 1 FROM inbox WHERE event_id = $1', [order.event_id]);
  if (inbox.rowCount > 0) return;
  await pool.query('INSERT INTO payments VALUES ($1, $2)', [order.event_id, order.amount]);
  await pool.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [order.event_id]);
}

start(() => consumeOrders({ eachMessage }));
