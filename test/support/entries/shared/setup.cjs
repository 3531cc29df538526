// The connections that all services share. kafkajs keeps its default retries.

const { Kafka } = require('kafkajs');
const { Pool } = require('pg');

const kafka = new Kafka({ clientId: 'shop', brokers: process.env.KAFKA_BROKERS.split(',') });

function openPool(options = {}) {
  const pool = new Pool({ connectionString: process.env.DATABASE_URL, ...options });
  pool.on('error', (error) => console.error('An idle connection failed:', error.message));
  return pool;
}

/** If the server closes the connection between two statements, this throws the server's error. */
async function inTransaction(pool, work) {
  const client = await pool.connect();
  let connectionError;
  const remember = (error) => {
    connectionError ??= error;
  };
  client.on('error', remember);
  try {
    await client.query('BEGIN');
    await work(client);
    await client.query('COMMIT');
    client.off('error', remember);
    client.release();
  } catch (error) {
    // Closing the connection rolls the transaction back.
    client.release(true);
    throw error.code ? error : (connectionError ?? error);
  }
}

async function connectProducer() {
  const producer = kafka.producer();
  await producer.connect();
  return producer;
}

/** Consumes the topic `orders`. The process exits if kafkajs does not restart a crashed consumer. */
async function consumeOrders(handlers, options = {}) {
  const consumer = kafka.consumer({ groupId: 'billing', ...options });
  consumer.on(consumer.events.CRASH, ({ payload }) => {
    if (!payload.restart) process.exit(1);
  });
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run(handlers);
}

function start(main) {
  main().catch((error) => {
    console.error(error);
    process.exit(1);
  });
}

module.exports = { connectProducer, consumeOrders, inTransaction, openPool, start };
