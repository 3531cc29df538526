// Correct: if a transaction exceeds a timeout in the pool's options, the error reaches kafkajs, which retries.

const { consumeOrders, inTransaction, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool({ statement_timeout: 1000, idle_in_transaction_session_timeout: 1000 });

async function eachMessage({ message }) {
  const order = JSON.parse(message.value);
  await inTransaction(pool, (client) =>
    client.query('INSERT INTO payments VALUES ($1, $2) ON CONFLICT DO NOTHING', [order.event_id, order.amount]),
  );
}

start(() => consumeOrders({ eachMessage }));
