// Correct: the inbox row and the payment are in one transaction.

const { consumeOrders, inTransaction, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool();

async function eachMessage({ message }) {
  const order = JSON.parse(message.value);
  await inTransaction(pool, async (client) => {
    const inbox = await client.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [order.event_id]);
    if (inbox.rowCount === 0) return;
    await client.query('INSERT INTO payments VALUES ($1, $2)', [order.event_id, order.amount]);
  });
}

start(() => consumeOrders({ eachMessage }));
