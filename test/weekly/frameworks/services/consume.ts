import { Kafka } from 'kafkajs';

export async function consumeOrders(handle: (eventId: string) => Promise<unknown>): Promise<void> {
  const consumer = new Kafka({ brokers: [process.env.KAFKA_BROKERS!] }).consumer({ groupId: 'billing-server' });
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ message }) => {
      await handle(JSON.parse(String(message.value)).event_id);
    },
  });
}
