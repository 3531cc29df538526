// Correct: every delivery stores the invoice and sends it, so the invoice is sent at least once.

const { connectProducer, consumeOrders, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool();

start(async () => {
  const producer = await connectProducer();
  await consumeOrders({
    eachMessage: async ({ message }) => {
      const order = JSON.parse(message.value);
      const invoice = { event_id: `invoice-${order.event_id}`, order_id: order.event_id };
      await pool.query('INSERT INTO invoices VALUES ($1, $2) ON CONFLICT DO NOTHING', [
        invoice.event_id,
        invoice.order_id,
      ]);
      await producer.send({ topic: 'invoices', messages: [{ key: invoice.order_id, value: JSON.stringify(invoice) }] });
    },
  });
});
