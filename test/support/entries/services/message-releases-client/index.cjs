// Correct: the client is released even if the ROLLBACK fails.

const { consumeOrders, openPool, start } = require('../../shared/setup.cjs');

// With one client, a single failure exhausts the pool.
const pool = openPool({ max: 1 }).on('connect', (client) => client.on('error', () => {}));

async function eachMessage({ message }) {
  const order = JSON.parse(message.value);
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    await client.query('INSERT INTO payments VALUES ($1, $2) ON CONFLICT DO NOTHING', [order.event_id, order.amount]);
    await client.query('COMMIT');
  } catch (error) {
    await client.query('ROLLBACK');
    throw error;
  } finally {
    client.release();
  }
}

start(() => consumeOrders({ eachMessage }));
