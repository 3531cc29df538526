// The part that the Node services share: a request stores an order and enqueues a job in one transaction.
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import kafkajs from 'kafkajs';
import pg from 'pg';

export const connectionString = process.env.DATABASE_URL;
const pool = new pg.Pool({ connectionString });
pool.on('error', console.error).on('connect', (client) => client.on('error', console.error));

const producer = new kafkajs.Kafka({ brokers: process.env.KAFKA_BROKERS.split(',') }).producer();
await producer.connect();

export async function publish(event) {
  const messages = [{ key: event.orderId, value: JSON.stringify(event) }];
  await producer.send({ topic: 'order-events', messages });
}

async function placeOrder({ id, amount }, enqueue) {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    await client.query('INSERT INTO orders VALUES ($1, $2)', [id, amount]);
    await enqueue(client, { eventId: randomUUID(), orderId: id, amount });
    await client.query('COMMIT');
    client.release();
  } catch (error) {
    client.release(true);
    throw error;
  }
}

export function serve(enqueue) {
  createServer(async (request, response) => {
    try {
      await placeOrder(await json(request), enqueue);
      response.writeHead(201).end();
    } catch (error) {
      console.error(error.message);
      response.writeHead(500).end();
    }
  }).listen(process.env.PORT, '127.0.0.1');
}
