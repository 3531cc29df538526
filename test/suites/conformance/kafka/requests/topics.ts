import { type Interview, strangeId } from './interview.ts';

const topic = (name: string, fields: object = {}) => ({ name, numPartitions: 1, replicationFactor: 1, ...fields });

export async function topics(broker: Interview): Promise<void> {
  await creation(broker);
  await settings(broker);
  await metadata(broker);
  await deletion(broker);
}

async function creation(broker: Interview): Promise<void> {
  const create = async (what: string, ...asked: ReturnType<typeof topic>[]) => {
    const reply = await broker.send('CreateTopics', { topics: asked });
    const results = reply.topics.map(({ configs, name, ...rest }) => ({ name: name.slice(0, 20), ...rest }));
    await broker.note(`CreateTopics, ${what}`, results);
  };
  const assigned = (...indexes: number[]) => ({
    numPartitions: -1,
    replicationFactor: -1,
    assignments: indexes.map((partitionIndex) => ({ partitionIndex, brokerIds: [1] })),
  });
  await create('with defaults', topic('a.b', { numPartitions: -1, replicationFactor: -1 }));
  await broker.askInAll('existing', 'CreateTopics', { topics: [topic('a.b')] });
  await create('bad names', ...['', '.', '..', 'a b', 'я', 'x'.repeat(250)].map((name) => topic(name)));
  await create('colliding name', topic('a_b'));
  await create('named twice', topic('twice'), topic('twice'));
  await create('bad partitions', topic('p0', { numPartitions: 0 }), topic('p2', { numPartitions: -2 }));
  await create('too many partitions', topic('many', { numPartitions: 10_001 }), topic('beside'));
  await create('bad replicas', topic('r0', { replicationFactor: 0 }), topic('r2', { replicationFactor: -2 }));
  await create('assigned', topic('assigned', assigned(1, 0)));
  await create('badly assigned', topic('gap', assigned(0, 2)), topic('both', { ...assigned(0), numPartitions: 1 }));
  const grow = (what: string, ...asked: object[]) => broker.ask(what, 'CreatePartitions', { topics: asked });
  const more = { name: 'assigned', count: 3, assignments: null };
  await grow('named twice', more, more);
  await grow('too few assignments', { ...more, count: 4, assignments: [{ brokerIds: [1] }] });
  for (const brokerIds of [[10], [0], [], [1, 1]])
    await grow(`the brokers [${brokerIds}]`, { ...more, assignments: [{ brokerIds }] });
  await broker.ask('a valid assignment', 'CreatePartitions', {
    topics: [{ ...more, assignments: [{ brokerIds: [1] }] }],
    validateOnly: true,
  });
  await grow('too many', { ...more, count: 20_000 });
  await broker.askInAll('one more', 'CreatePartitions', (version) => ({ topics: [{ ...more, count: 3 + version }] }));
  await broker.askInAll('fewer, and unknown', 'CreatePartitions', { topics: [more, { ...more, name: 'none' }] });
}

const settingsToTry = [
  'cleanup.policy=compact, delete',
  'cleanup.policy=',
  'cleanup.policy=none',
  'compression.type=zstd',
  'compression.type=none',
  'max.message.bytes=2147483648',
  'message.timestamp.type=logappendtime',
  'min.cleanable.dirty.ratio=0.01',
  'min.cleanable.dirty.ratio=2',
  'min.insync.replicas=2',
  'min.insync.replicas=0',
  'preallocate=TRUE',
  'preallocate=yes',
  'remote.storage.enable=true',
  'retention.bytes=-5',
  'retention.ms= 1000 ',
  'retention.ms=-2',
  'retention.ms=1.5',
  'retention.ms=9223372036854775807',
  'retention.ms=9223372036854775808',
  'segment.bytes=1048576',
  'segment.bytes=1048575',
  'message.format.version=2.8',
  'cleanup.policy=compact;max.compaction.lag.ms=86400000',
  'cleanup.policy=compact;max.compaction.lag.ms=100',
  'min.compaction.lag.ms=2;max.compaction.lag.ms=1',
];

async function settings(broker: Interview): Promise<void> {
  const validate = async (what: string, configs: object[]) => {
    const reply = await broker.client.ask('CreateTopics', {
      validateOnly: true,
      topics: [topic('tried', { configs })],
    });
    await broker.note(`CreateTopics, ${what}`, { errorCode: reply?.topics[0]?.errorCode });
  };
  for (const text of settingsToTry) {
    const pairs = text.split(';').map((pair) => pair.split('='));
    await validate(
      `"${text}"`,
      pairs.map(([name, value]) => ({ name, value })),
    );
  }
  await validate('a setting without a value', [{ name: 'retention.ms', value: null }]);
  await broker.createTopic('set', 1, { 'cleanup.policy': 'compact' });
  const resource = (resourceName: string, configurationKeys: string[] | null = null, resourceType = 2) => ({
    resourceType,
    resourceName,
    configurationKeys,
  });
  const { results } = await broker.send('DescribeConfigs', { resources: [resource('set')] });
  for (const { name, ...rest } of results[0]?.configs.toSorted((a, b) => (a.name < b.name ? -1 : 1)) ?? [])
    await broker.note(`DescribeConfigs, ${name}`, rest);
  await broker.askInAll('chosen keys', 'DescribeConfigs', { resources: [resource('set', ['retention.ms', 'none'])] });
  await broker.ask('synonyms', 'DescribeConfigs', {
    resources: [resource('set', ['retention.ms'])],
    includeSynonyms: true,
  });
  await synonyms(broker, 'a topic', resource('set'));
  await broker.createTopic('overridden', 1, { 'min.insync.replicas': '2', 'segment.ms': '1000' });
  await synonyms(broker, 'overrides', resource('overridden', ['min.insync.replicas', 'segment.ms']));
  await broker.ask('unknown and bad topic', 'DescribeConfigs', { resources: [resource('none'), resource('a b')] });
  const keys = ['num.partitions', 'auto.create.topics.enable', 'group.initial.rebalance.delay.ms', 'message.max.bytes'];
  await broker.ask('the broker', 'DescribeConfigs', { resources: [resource('1', keys, 4)] });
  await synonyms(broker, 'the broker', resource('1', keys, 4));
  await broker.ask('other brokers', 'DescribeConfigs', { resources: [resource('2', keys, 4), resource('x', keys, 4)] });
}

/** A client takes the first synonym that has a value, so their order is recorded too. */
async function synonyms(broker: Interview, what: string, resource: object): Promise<void> {
  const { results } = await broker.send('DescribeConfigs', { resources: [resource], includeSynonyms: true });
  for (const config of results[0]?.configs.toSorted((a, b) => (a.name < b.name ? -1 : 1)) ?? []) {
    const texts = config.synonyms.map(({ name, value, source }) => `${name}=${value} from ${source}`);
    await broker.note(`DescribeConfigs, synonyms in ${what}, ${config.name}`, texts.join(', '));
  }
}

async function metadata(broker: Interview): Promise<void> {
  const topicId = await broker.createTopic('described', 2);
  const named = (...names: string[]) => names.map((name) => ({ name }));
  await broker.askInAll('a topic', 'Metadata', {
    topics: named('described', 'described'),
    includeTopicAuthorizedOperations: true,
    includeClusterAuthorizedOperations: true,
  });
  const topicsOf = async (what: string, body: object, version?: number) =>
    broker.note(`Metadata, ${what}`, (await broker.send('Metadata', body, version)).topics);
  await topicsOf('no topics', { topics: [] }, 1);
  const all = await broker.send('Metadata', { topics: [] }, 0);
  await broker.note(
    'Metadata v0, no topics means all',
    all.topics.some(({ name }) => name === 'described'),
  );
  await topicsOf('by id', { topics: [topicId, strangeId].map((id) => ({ name: null, topicId: id })) });
  await topicsOf('unknown and bad name', { topics: named('none', 'a b'), allowAutoTopicCreation: false });
  await topicsOf('first use', { topics: named('used', 'a b', 'a_b'), allowAutoTopicCreation: true });
  await topicsOf('after the first use', { topics: named('used', 'none'), allowAutoTopicCreation: false });
  await topicsOf('first use in version 1', { topics: named('old') }, 1);
  await topicsOf('after the first use in version 1', { topics: named('old') }, 1);
  await broker.askInAll('brokers', 'DescribeCluster', { includeClusterAuthorizedOperations: true });
  for (const endpointType of [2, 3])
    await broker.ask(`endpoint type ${endpointType}`, 'DescribeCluster', { endpointType });
}

async function deletion(broker: Interview): Promise<void> {
  const byName = (...names: string[]) => ({ topicNames: names, topics: names.map((name) => ({ name })) });
  await broker.askInAll('existing and unknown', 'DeleteTopics', async () => {
    await broker.createTopic('doomed', 1);
    return byName('doomed', 'none');
  });
  const topicId = await broker.createTopic('doomed', 1);
  await broker.ask('named twice, and a bad name', 'DeleteTopics', byName('doomed', 'doomed', 'a b'));
  await broker.ask('name and id, and neither', 'DeleteTopics', {
    topics: [{ name: 'doomed', topicId }, { name: null }],
  });
  await broker.ask('by id', 'DeleteTopics', { topics: [{ topicId }, { topicId: strangeId }] });
}
