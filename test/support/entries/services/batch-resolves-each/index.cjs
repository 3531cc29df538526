// Correct: only stored records are resolved, and a heartbeat's error reaches kafkajs.

const { consumeOrders, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool();

async function eachBatch({ batch, heartbeat, resolveOffset, isRunning, isStale }) {
  for (const message of batch.messages) {
    if (!isRunning() || isStale()) return;
    const order = JSON.parse(message.value);
    await pool.query('INSERT INTO payments VALUES ($1, $2) ON CONFLICT DO NOTHING', [order.event_id, order.amount]);
    resolveOffset(message.offset);
    await heartbeat();
  }
}

start(() => consumeOrders({ eachBatch, eachBatchAutoResolve: false }, { heartbeatInterval: 100 }));
