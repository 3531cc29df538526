// Correct: the flag is also cleared if a connection is refused.

const { acceptOrders, toMessage } = require('../../shared/outbox.cjs');
const { connectProducer, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool().on('connect', (client) => client.on('error', () => {}));
let isBusy = false;

async function publish(producer, client) {
  const { rows } = await client.query('SELECT id, event_id, amount FROM outbox WHERE NOT sent ORDER BY id LIMIT 10');
  for (const row of rows) {
    await producer.send({ topic: 'orders', messages: [toMessage(row)] });
    await client.query('UPDATE outbox SET sent = true WHERE id = $1', [row.id]);
  }
}

async function poll(producer) {
  if (isBusy) return;
  isBusy = true;
  let client;
  try {
    client = await pool.connect();
    await publish(producer, client);
  } finally {
    client?.release();
    isBusy = false;
  }
}

start(async () => {
  const producer = await connectProducer();
  acceptOrders(pool);
  setInterval(() => poll(producer).catch((error) => console.error('The poll failed:', error.message)), 500);
});
