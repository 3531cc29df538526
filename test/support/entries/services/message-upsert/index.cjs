// Correct: the primary key deduplicates the orders, and kafkajs retries an error.

const { consumeOrders, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool();

async function eachMessage({ message }) {
  const order = JSON.parse(message.value);
  await pool.query('INSERT INTO payments VALUES ($1, $2) ON CONFLICT DO NOTHING', [order.event_id, order.amount]);
}

start(() => consumeOrders({ eachMessage }));
