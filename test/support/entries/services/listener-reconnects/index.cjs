// Correct: the relay listens again after its session ends, and then looks for the rows that it has missed.

const { setTimeout: sleep } = require('node:timers/promises');
const { Client } = require('pg');
const { acceptOrders, toMessage } = require('../../shared/outbox.cjs');
const { connectProducer, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool();
let work = Promise.resolve();

async function publish(producer) {
  const { rows } = await pool.query('SELECT id, event_id, amount FROM outbox WHERE NOT sent ORDER BY id');
  for (const row of rows) {
    await producer.send({ topic: 'orders', messages: [toMessage(row)] });
    await pool.query('UPDATE outbox SET sent = true WHERE id = $1', [row.id]);
  }
}

async function retry(act) {
  for (;;) {
    try {
      return await act();
    } catch (error) {
      console.error('Retrying after an error:', error.message);
      await sleep(500);
    }
  }
}

function wake(producer) {
  work = work.then(() => retry(() => publish(producer)));
}

async function listen(producer) {
  const client = new Client({ connectionString: process.env.DATABASE_URL });
  client.on('error', (error) => console.error('The listener failed:', error.message));
  client.on('notification', () => wake(producer));
  try {
    await client.connect();
    await client.query('LISTEN outbox');
  } catch (error) {
    await client.end();
    throw error;
  }
  client.once('end', () => retry(() => listen(producer)));
  wake(producer);
}

start(async () => {
  const producer = await connectProducer();
  acceptOrders(pool);
  await retry(() => listen(producer));
});
