// Correct: one statement stores the whole batch before kafkajs commits it.

const { consumeOrders, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool();

async function eachBatch({ batch }) {
  const orders = batch.messages.map((message) => JSON.parse(message.value));
  await pool.query('INSERT INTO payments SELECT * FROM unnest($1::text[], $2::integer[]) ON CONFLICT DO NOTHING', [
    orders.map((order) => order.event_id),
    orders.map((order) => order.amount),
  ]);
}

start(() => consumeOrders({ eachBatch }));
