import { readFileSync } from 'node:fs';
import { Admin, Consumer, Producer } from '@platformatic/kafka';
import { answer, brokers, clientId, feature, parse, show, tell } from './lines.mjs';

const options = {
  bootstrapBrokers: [brokers],
  clientId,
  ...{ tls: { tls: {} }, sasl: { sasl: { mechanism: 'PLAIN', username: 'user', password: 'password' } } }[feature],
  ...(feature === 'scram' && {
    tls: { ca: readFileSync(process.env.TLS_CA) },
    sasl: { mechanism: 'SCRAM-SHA-512', username: 'inbox_sim', password: 'inbox_sim' },
  }),
};
let consumer;

async function member(topic) {
  const from = { mode: 'committed', fallbackMode: 'earliest' };
  for await (const message of await consumer.consume({ topics: [topic], autocommit: false, ...from })) {
    if (show(message, [...message.headers])) await message.commit().catch((error) => tell('warning', error));
  }
}

/** Gives `use` a new admin client, whose cache is empty. */
const withAdmin =
  (use) =>
  async (...words) => {
    const admin = new Admin(options);
    try {
      return await use(admin, ...words);
    } finally {
      await admin.close();
    }
  };

await answer({
  async produce(topic, compression, ...words) {
    const transactional = feature === 'transactions' ? { transactionalId: clientId } : {};
    // Unless it is given a limit, an idempotent producer retries for ever, and silently.
    const producer = new Producer({ ...options, ...transactional, idempotent: true, retries: 3, compression });
    const messages = words.map(parse).map(({ headers, ...record }) => ({
      ...record,
      topic,
      headers: new Map(headers.map(([name, value]) => [Buffer.from(name), value])),
    }));
    const transaction = feature === 'transactions' ? await producer.beginTransaction() : null;
    await (transaction ?? producer).send({ messages });
    await transaction?.commit();
    await producer.close();
  },
  consume(topic, groupId) {
    const classic = { sessionTimeout: 6000, heartbeatInterval: 100 };
    const protocol = feature === 'consumer-protocol' ? { groupProtocol: 'consumer' } : classic;
    consumer = new Consumer({ ...options, ...protocol, groupId, maxWaitTime: 100 });
    member(topic).catch((error) => tell('stopped', error));
  },
  'create-topic': withAdmin(async (admin, topic, partitions) => {
    await admin.createTopics({ topics: [topic], partitions: Number(partitions), replicas: 1 });
  }),
  'add-partitions': withAdmin(async (admin, name, total) => {
    await admin.createPartitions({ topics: [{ name, count: Number(total), assignments: null }] });
  }),
  'delete-topic': withAdmin(async (admin, topic) => {
    await admin.deleteTopics({ topics: [topic] });
  }),
  topics: withAdmin(async (admin) => {
    const { topics } = await admin.metadata({ topics: await admin.listTopics() });
    return [...topics].map(([name, { partitionsCount }]) => `${name}:${partitionsCount}`);
  }),
  groups: withAdmin(async (admin) => [...(await admin.listGroups()).keys()]),
  members: withAdmin(async (admin, group) => {
    const { members } = (await admin.describeGroups({ groups: [group] })).get(group);
    return [...members.values()].map((groupMember) => groupMember.clientId);
  }),
  offsets: withAdmin(async (admin, groupId, name) => {
    const groups = [{ groupId, topics: [{ name, partitionIndexes: [0, 1, 2] }] }];
    const [{ topics }] = await admin.listConsumerGroupOffsets({ groups });
    return topics[0].partitions.map((partition) => `${partition.partitionIndex}:${partition.committedOffset}`);
  }),
});
await consumer?.close(true);
process.exit();
