// Bug: after four failed sends, the handler returns, and the invoice is never sent.

const { connectProducer, consumeOrders, openPool, start } = require('../../shared/setup.cjs');

const pool = openPool();

async function sendInvoice(producer, invoice) {
  for (let attempt = 1; attempt <= 4; attempt++) {
    try {
      await producer.send({ topic: 'invoices', messages: [{ key: invoice.order_id, value: JSON.stringify(invoice) }] });
      return;
    } catch (error) {
      console.error(`Attempt ${attempt} to send ${invoice.event_id} failed:`, error.message);
    }
  }
}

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
      await sendInvoice(producer, invoice);
    },
  });
});
