// Uses `inbox-sim/servers`, and prints what it observed. The argument is the URL of a PostgreSQL server.
const { startKafka, startPostgres } = require('inbox-sim/servers');
const { Kafka, Partitioners } = require('kafkajs');
const { Client } = require('pg');

async function useKafka() {
  const server = await startKafka({ topics: { orders: { partitions: 2 } }, waitTimeout: 60_000 });
  const kafka = new Kafka({ brokers: server.brokers, logLevel: 0 });
  const produced = await server.produce('orders', { key: 'a', value: 'first', headers: { id: 'e1' }, partition: 0 });

  const lostReply = server.inject('produce to orders: lost-reply');
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  await producer.send({ topic: 'orders', messages: [{ value: 'second', partition: 0 }] });
  await producer.disconnect();
  const records = await server.waitForRecords('orders', 3);

  const delay = server.inject({ operation: 'commit-offset', group: 'billing', fault: 'delay' });
  const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 50 });
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({ eachMessage: async () => {} });
  await delay.fired({ timeout: 60_000 });
  const offsetsDuringDelay = server.committedOffsets('billing', 'orders');
  delay.release();
  await server.waitUntilCaughtUp('billing', 'orders');
  await consumer.disconnect();

  const offsets = server.committedOffsets('billing', 'orders');
  const [hex] = server.records('orders', { encoding: 'hex' });
  await server.close();
  return { produced, lostReplies: lostReply.count, records, hex, offsetsDuringDelay, offsets };
}

async function usePostgres() {
  const server = await startPostgres({ server: process.argv[2] });
  const client = new Client(server.url);
  await client.connect();
  await client.query('CREATE TABLE payments (id int)');
  const fault = server.inject({ operation: 'commit', table: 'payments', fault: 'error', code: '40001', times: 2 });
  const { code } = await client.query('INSERT INTO payments VALUES (1)').catch((error) => error);
  fault.remove();
  await client.query('INSERT INTO payments VALUES (2)');
  const { rows } = await client.query('SELECT id FROM payments');
  await client.end();
  await server.close();
  return { code, faults: fault.count, rows };
}

Promise.all([useKafka(), usePostgres()]).then(([kafka, postgres]) => {
  console.log(JSON.stringify({ kafka, postgres }, null, 2));
});
