// The same tests for each runner and client. servers.test.ts copies this file into a user's project.
const assert = require('node:assert/strict');
const { Client } = require('pg');

const clients = {
  kafkajs(brokers) {
    const kafka = new (require('kafkajs').Kafka)({ brokers, logLevel: 0 });
    return {
      consumer: kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 50 }),
      subscription: { topic: 'orders', fromBeginning: true },
      codecs: ['gzip'],
      createProducer: () => kafka.producer(),
      sendOptions: { compression: 1 },
    };
  },
  confluent(brokers) {
    const kafka = new (require(process.env.INBOX_SIM_CONFLUENT).KafkaJS.Kafka)({ kafkaJS: { brokers, logLevel: 0 } });
    return {
      consumer: kafka.consumer({ kafkaJS: { groupId: 'billing', fromBeginning: true, autoCommitInterval: 50 } }),
      subscription: { topic: 'orders' },
      codecs: ['gzip', 'snappy', 'lz4', 'zstd'],
      createProducer: (compression) => kafka.producer({ kafkaJS: { compression } }),
    };
  },
};

async function useKafka(kafka, { consumer, subscription, codecs, createProducer, sendOptions }) {
  const fault = kafka.inject('commit-offset: lost-reply');
  const value = 'compressible '.repeat(100);
  for (const codec of codecs) {
    const producer = createProducer(codec);
    await producer.connect();
    await producer.send({ topic: 'packed', messages: [{ key: codec, value }], ...sendOptions });
    await producer.disconnect();
  }
  // Only one record, because librdkafka may retry the lost commit after a later one, which moves the offset back.
  await kafka.produce('orders', { key: 'direct', value });
  await consumer.connect();
  try {
    await consumer.subscribe(subscription);
    await consumer.run({ eachMessage: async () => {} });
    await fault.fired();
    await kafka.waitUntilCaughtUp('billing', 'orders');
  } finally {
    await consumer.disconnect();
  }
  const expected = codecs.map((key, offset) => ({ partition: 0, offset, key, value, headers: {} }));
  assert.deepEqual([kafka.records('packed'), kafka.committedOffsets('billing', 'orders')], [expected, [1]]);
}

async function usePostgres(postgres) {
  const client = new Client(postgres.url).on('error', () => {});
  await client.connect();
  await client.query('CREATE TABLE t (id int)');
  postgres.inject('commit to t: error 40001');
  await assert.rejects(client.query('INSERT INTO t VALUES (1)'), { code: '40001' });
  await client.end();
}

module.exports = (test, { startKafka, startPostgres }) => {
  for (const name of process.env.INBOX_SIM_CONFLUENT ? ['kafkajs', 'confluent'] : ['kafkajs'])
    test(name, async () => {
      const kafka = await startKafka({ topics: { orders: {}, packed: {} }, waitTimeout: 60_000 });
      await useKafka(kafka, clients[name](kafka.brokers)).finally(kafka.close);
    });

  test('pg', async () => {
    const postgres = await startPostgres();
    await usePostgres(postgres).finally(postgres.close);
  });
};
