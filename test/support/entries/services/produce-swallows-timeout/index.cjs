// Bug: if a slow send makes the transaction exceed the timeout in the pool's options, the order is skipped.

const { connectProducer, consumeOrders, inTransaction, openPool, start } = require('../../shared/setup.cjs');

const idleInTransactionTimeout = '25P03';
const pool = openPool({ idle_in_transaction_session_timeout: 1000 });

async function pay(client, producer, order) {
  const invoice = { event_id: `invoice-${order.event_id}`, order_id: order.event_id };
  await client.query('INSERT INTO payments VALUES ($1, $2) ON CONFLICT DO NOTHING', [order.event_id, order.amount]);
  await producer.send({ topic: 'invoices', messages: [{ key: invoice.order_id, value: JSON.stringify(invoice) }] });
}

start(async () => {
  const producer = await connectProducer();
  await consumeOrders({
    eachMessage: async ({ message }) => {
      const order = JSON.parse(message.value);
      try {
        await inTransaction(pool, (client) => pay(client, producer, order));
      } catch (error) {
        if (error.code !== idleInTransactionTimeout) throw error;
        console.error(`The order ${order.event_id} took too long.`);
      }
    },
  });
});
