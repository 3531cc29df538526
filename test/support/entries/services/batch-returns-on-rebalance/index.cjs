// Bug: the handler returns when a heartbeat reports a rebalance. Auto-resolve then commits the whole batch.

const { consumeOrders, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool();

async function eachBatch({ batch, heartbeat }) {
  for (const message of batch.messages) {
    const order = JSON.parse(message.value);
    await pool.query('INSERT INTO payments VALUES ($1, $2) ON CONFLICT DO NOTHING', [order.event_id, order.amount]);
    try {
      await heartbeat();
    } catch (error) {
      console.error('Leaving the rest of the batch to the next owner:', error.message);
      return;
    }
  }
}

start(() => consumeOrders({ eachBatch }, { heartbeatInterval: 100 }));
