import { readFileSync } from 'node:fs';
import kafkajs from 'kafkajs';
import { answer, brokers, clientId, feature, parse, show, tell } from './lines.mjs';

const kafka = new kafkajs.Kafka({
  brokers: [brokers],
  clientId,
  logLevel: kafkajs.logLevel.NOTHING,
  ...(feature === 'tls' && { ssl: true }),
  ...(feature === 'sasl' && { sasl: { mechanism: 'plain', username: 'user', password: 'password' } }),
  ...(feature === 'scram' && {
    ssl: { ca: readFileSync(process.env.TLS_CA) },
    sasl: { mechanism: 'scram-sha-512', username: 'inbox_sim', password: 'inbox_sim' },
  }),
});
const admin = kafka.admin({ retry: { retries: 1 } });
let consumer;

await answer({
  async produce(topic, compression, ...words) {
    const transactionalId = feature === 'transactions' ? clientId : undefined;
    const producer = kafka.producer({ idempotent: true, transactionalId, retry: { retries: 5 } });
    await producer.connect();
    const transaction = transactionalId ? await producer.transaction() : null;
    await (transaction ?? producer).send({
      topic,
      compression: { none: kafkajs.CompressionTypes.None, gzip: kafkajs.CompressionTypes.GZIP }[compression],
      messages: words.map(parse).map((record) => ({ ...record, headers: Object.fromEntries(record.headers) })),
    });
    await transaction?.commit();
    await producer.disconnect();
  },
  async consume(topic, groupId) {
    consumer = kafka.consumer({ groupId, sessionTimeout: 6000, heartbeatInterval: 100, maxWaitTimeInMs: 100 });
    consumer.on(consumer.events.CRASH, ({ payload }) => tell(payload.restart ? 'warning' : 'stopped', payload.error));
    await consumer.connect();
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({
      autoCommit: false,
      async eachMessage({ partition, message }) {
        if (!show({ ...message, partition }, Object.entries(message.headers))) return;
        await consumer.commitOffsets([{ topic, partition, offset: String(Number(message.offset) + 1) }]);
      },
    });
  },
  async 'create-topic'(topic, partitions) {
    const isNew = await admin.createTopics({ topics: [{ topic, numPartitions: Number(partitions) }] });
    if (!isNew) throw new Error('The topic already exists.');
  },
  async 'add-partitions'(topic, total) {
    await admin.createPartitions({ topicPartitions: [{ topic, count: Number(total) }] });
  },
  'delete-topic': (topic) => admin.deleteTopics({ topics: [topic] }),
  async topics() {
    // An admin client asks again for the topics that it has seen, even for a deleted one.
    const fresh = kafka.admin();
    const { topics } = await fresh.fetchTopicMetadata();
    await fresh.disconnect();
    return topics.map(({ name, partitions }) => `${name}:${partitions.length}`);
  },
  groups: async () => (await admin.listGroups()).groups.map(({ groupId }) => groupId),
  members: async (group) => (await admin.describeGroups([group])).groups[0].members.map((member) => member.clientId),
  async offsets(groupId, topic) {
    const [{ partitions }] = await admin.fetchOffsets({ groupId, topics: [topic] });
    return partitions.map(({ partition, offset }) => `${partition}:${offset}`);
  },
});
await consumer?.disconnect();
process.exit();
