// Bug: a record is resolved before it is stored. If the INSERT fails, kafkajs commits the resolved offset.

const { consumeOrders, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool();

async function eachBatch({ batch, resolveOffset }) {
  for (const message of batch.messages) {
    const order = JSON.parse(message.value);
    resolveOffset(message.offset);
    await pool.query('INSERT INTO payments VALUES ($1, $2) ON CONFLICT DO NOTHING', [order.event_id, order.amount]);
  }
}

start(() => consumeOrders({ eachBatch, eachBatchAutoResolve: false }));
