// The parts that all outbox relays share: the endpoint that fills the outbox, and the polling loop.

const { createServer } = require('node:http');
const { json } = require('node:stream/consumers');

/** `POST /orders` stores an event. A repeated request changes nothing. */
function acceptOrders(pool) {
  createServer(async (request, response) => {
    try {
      const order = await json(request);
      await pool.query('INSERT INTO outbox (event_id, amount) VALUES ($1, $2) ON CONFLICT (event_id) DO NOTHING', [
        order.event_id,
        order.amount,
      ]);
      response.writeHead(201).end();
    } catch (error) {
      console.error('The order was not stored:', error.message);
      response.writeHead(500).end();
    }
  }).listen(Number(process.env.PORT ?? 0), '127.0.0.1');
}

function toMessage({ event_id, amount }) {
  return { key: event_id, value: JSON.stringify({ event_id, amount }) };
}

async function pollForever(publish) {
  for (;;) {
    try {
      await publish();
    } catch (error) {
      console.error('The poll failed:', error.message);
    }
    await new Promise((resolve) => setTimeout(resolve, 500));
  }
}

module.exports = { acceptOrders, pollForever, toMessage };
