// Adds each order to its customer's debt. Debezium may send an event twice, always with the same header `id`.
import kafkajs from 'kafkajs';
import { transaction } from './database.mjs';

const kafka = new kafkajs.Kafka({ brokers: process.env.KAFKA_BROKERS.split(','), logLevel: kafkajs.logLevel.ERROR });
const consumer = kafka.consumer({ groupId: 'billing', retry: { initialRetryTime: 50, maxRetryTime: 500 } });

function bill({ headers, value }) {
  const { customer, amount } = JSON.parse(value);
  return transaction(async (db) => {
    const { rowCount } = await db.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [`${headers.id}`]);
    if (rowCount === 0) return;
    const adds = 'ON CONFLICT (customer) DO UPDATE SET amount = debts.amount + $2';
    await db.query(`INSERT INTO debts VALUES ($1, $2) ${adds}`, [customer, amount]);
  });
}

consumer.on(consumer.events.CRASH, () => process.exit(1));
await consumer.subscribe({ topic: 'outbox.event.order', fromBeginning: true });
await consumer.run({ eachMessage: ({ message }) => bill(message) });
