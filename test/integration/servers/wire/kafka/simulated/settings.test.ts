import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { errorName } from '../../../../../../src/servers/wire/kafka/codec/error-codes.ts';
import { batch } from '../../../../../support/kafka/wire-client.ts';
import { attached } from './attached.ts';

type Client = ReturnType<typeof attached>['client'];

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const fresh = (value: string) => batch([value], undefined, Date.now());
const topicType = 2;
const brokerType = 4;

async function set(client: Client, resourceName: string, name: string, value: string, resourceType = topicType) {
  const resources = [{ resourceType, resourceName, configs: [{ name, value }] }];
  const { responses } = await client.ask('IncrementalAlterConfigs', 1, { resources });
  return errorName(responses[0]!.errorCode);
}

const create = (client: Client, name: string, fields: object = {}) =>
  client.ask('CreateTopics', 7, { topics: [{ name, numPartitions: 2, replicationFactor: -1, ...fields }] });

it('a changed setting applies to the records that a topic already has', async () => {
  const { client, broker, told } = attached();
  await client.produce('t', fresh('old'));
  await set(client, 't', 'retention.ms', '1000');
  await vi.advanceTimersByTimeAsync(300_000);
  await set(client, 't', 'max.message.bytes', '10');
  expect([broker.partition('t', 0).start, await client.produce('t', fresh('new')), told()]).toEqual([
    1,
    ['MESSAGE_TOO_LARGE'],
    ['batch-appended', 'topic-altered', 'log-start-moved', 'topic-altered'],
  ]);
});

it('a lower min.insync.replicas lets the high watermark advance', async () => {
  const { client, broker, cluster } = attached();
  await create(client, 'u', { replicationFactor: 2, configs: [{ name: 'min.insync.replicas', value: '2' }] });
  cluster.nodes?.set(2, 'stopped');
  broker.loadBatch('u', 0, fresh('waiting'), Date.now());
  const before = broker.partition('u', 0).highWatermark;
  await set(client, 'u', 'min.insync.replicas', '1');
  expect([before, broker.partition('u', 0).highWatermark]).toEqual([0, 1]);
});

it("a change keeps a scenario's small segments", async () => {
  const { client, broker } = attached();
  broker.createTopic('small', 1, { 'segment.bytes': 100 });
  expect(await set(client, 'small', 'retention.ms', '5')).toBeNull();
  expect(broker.partition('small', 0).config).toMatchObject({ 'segment.bytes': 100, 'retention.ms': 5 });
});

it('a change that is not simulated fails, and is reported', async () => {
  const { client, told } = attached();
  const errors = [
    await set(client, 't', 'remote.storage.enable', 'true'),
    await set(client, '1', 'log.retention.ms', '1', brokerType),
  ];
  expect([errors, told()]).toEqual([
    ['INVALID_CONFIG', 'INVALID_REQUEST'],
    [{ reason: 'topic-setting', topic: 't', setting: 'remote.storage.enable' }, { reason: 'other-settings' }],
  ]);
});

it('log.retention.ms applies to each topic without its own retention.ms', async () => {
  const { client, broker } = attached({}, { 'log.retention.ms': 5000 });
  await create(client, 'new');
  await create(client, 'own', { configs: [{ name: 'retention.ms', value: '7' }] });
  const retentions = () => ['t', 'new', 'own'].map((name) => broker.partition(name, 0).config['retention.ms']);
  const before = retentions();
  await client.ask('AlterConfigs', 2, { resources: [{ resourceType: topicType, resourceName: 'own' }] });
  expect([before, retentions()]).toEqual([
    [5000, 5000, 7],
    [5000, 5000, 5000],
  ]);
  const resources = [{ resourceType: topicType, resourceName: 't', configurationKeys: ['retention.ms'] }];
  const { results } = await client.ask('DescribeConfigs', 4, { resources, includeSynonyms: true });
  expect(results[0]?.configs).toMatchObject([
    { value: '5000', configSource: 4, synonyms: [{ name: 'log.retention.ms', value: '5000', source: 4 }] },
  ]);
});

it('node.id numbers the brokers, and default.replication.factor applies unless a client names a count', async () => {
  const { client, cluster } = attached({}, { 'node.id': 0, 'default.replication.factor': 2 });
  await create(client, 'default');
  await create(client, 'single', { replicationFactor: 1 });
  cluster.nodes?.set(0, 'stopped');
  const { brokers, controllerId, topics } = await client.ask('Metadata', 12, { topics: null });
  const coordinator = await client.ask('FindCoordinator', 3, { key: 'g' });
  const resources = ['0', '1', '2'].map((resourceName) => ({
    resourceType: brokerType,
    resourceName,
    configurationKeys: ['node.id'],
  }));
  const { results } = await client.ask('DescribeConfigs', 4, { resources });
  expect({
    ids: [brokers.map(({ nodeId }) => nodeId), controllerId, coordinator.nodeId],
    described: results.map(({ configs }) => configs[0]?.value),
    leaders: topics.map(({ partitions }) => partitions.map((part) => `${part.leaderId} of ${part.replicaNodes}`)),
  }).toEqual({
    ids: [[0, 1], 0, 0],
    described: ['0', '1', undefined],
    leaders: [
      ['0 of 0', '0 of 0'],
      ['1 of 0,1', '1 of 1,0'],
      ['0 of 0', '0 of 0'],
    ],
  });
});
