import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { expect, onTestFinished, test } from 'vitest';
import { splitBatches } from '../../../../src/servers/wire/kafka/codec/batches.ts';
import { type KafkaOptions, type KafkaServer, startKafka } from '../../../../src/servers.ts';
import { rawClient, startPendingFetch } from '../../../support/kafka/scripted-cluster.ts';
import { clientOf } from '../../../support/kafka/served.ts';

async function start(options: KafkaOptions = { topics: { orders: {} } }) {
  const kafka = await startKafka({ waitTimeout: 60_000, ...options });
  onTestFinished(kafka.close);
  const port = Number(kafka.brokers[0]!.split(':')[1]);
  return { kafka, port, client: clientOf({ host: '127.0.0.1', port }) };
}

const connect = ({ brokers }: KafkaServer) => new Kafka({ brokers, logLevel: logLevel.NOTHING });
const readValues = (kafka: KafkaServer) => kafka.records('orders').map(({ value }) => value);
const now = { timeout: 1 };

async function startConsumer(kafka: KafkaServer, fromBeginning: boolean): Promise<string[]> {
  const consumer = connect(kafka).consumer({ groupId: 'billing', maxWaitTimeInMs: 20 });
  onTestFinished(() => consumer.disconnect());
  const values: string[] = [];
  await consumer.subscribe({ topic: 'orders', fromBeginning });
  await consumer.run({ eachMessage: async ({ message }) => void values.push(String(message.value)) });
  return values;
}

test('a lost reply to an offset commit leaves the offset committed', async () => {
  const { kafka } = await start({ topics: { orders: { partitions: 3 } } });
  const fault = kafka.inject('commit-offset: lost-reply');
  const values = await startConsumer(kafka, true);
  await kafka.produce('orders', { value: 'e1', partition: 1 });
  await fault.fired();
  await kafka.waitUntilCaughtUp('billing', 'orders');
  expect([values, fault.count, kafka.committedOffsets('billing', 'orders')]).toEqual([['e1'], 1, [null, 1, null]]);
});

test('the pending fetch of a closed consumer leaves a fetch fault to the next consumer', async () => {
  const { kafka, port } = await start();
  const closed = await startPendingFetch({ host: '127.0.0.1', port }, 'orders');
  closed.socket.destroy();
  const fault = kafka.inject('fetch from orders: error NOT_LEADER_OR_FOLLOWER');
  await kafka.produce('orders', { value: 'e1' });
  await expect(fault.fired({ timeout: 50 })).rejects.toThrow('no client has sent a request that a fault can affect');
  const values = await startConsumer(kafka, true);
  await kafka.waitUntilCaughtUp('billing', 'orders');
  expect([values, fault.count]).toEqual([['e1'], 1]);
});

test('an expired member cannot commit, so it gets the record again', async () => {
  const { kafka } = await start();
  const fault = kafka.inject('commit-offset: delay');
  const values = await startConsumer(kafka, true);
  await kafka.produce('orders', { value: 'e1' });
  await fault.fired();
  await kafka.expireMembers('billing', { clientId: 'kafkajs' });
  fault.release();
  await kafka.waitUntilCaughtUp('billing', 'orders');
  expect(values).toEqual(['e1', 'e1']);
});

test('each fault releases only its own requests', async () => {
  const { kafka, client } = await start();
  const first = kafka.inject('produce: delay');
  const second = kafka.inject({ operation: 'produce', fault: 'delay' });
  const a = client.produce('orders', 'a');
  await first.fired();
  const b = client.produce('orders', 'b');
  await second.fired();
  second.release();
  expect([await b, readValues(kafka)]).toEqual([null, ['b']]);
  first.remove();
  expect([await a, readValues(kafka)]).toEqual([null, ['b', 'a']]);
});

test('an endless fault lasts until it is removed, and affects neither produce() nor another broker', async () => {
  const { kafka, client } = await start();
  const other = await start();
  const code = 'NOT_ENOUGH_REPLICAS';
  const fault = kafka.inject({ operation: 'produce', topic: 'orders', fault: 'error', code, times: Infinity });
  expect([await client.produce('orders', 'a'), await client.produce('orders', 'b')]).toEqual([code, code]);
  await kafka.produce('orders', { value: 'c' });
  await other.client.produce('orders', 'd');
  await fault.fired({ times: 2 });
  fault.remove();
  await client.produce('orders', 'e');
  expect([fault.count, readValues(kafka), readValues(other.kafka)]).toEqual([2, ['c', 'e'], ['d']]);
});

test('produce() creates the topic, keeps the call order and accepts bytes', async () => {
  const { kafka } = await start({ config: { 'num.partitions': '2' } });
  const records = kafka.waitForRecords('new', 3, { encoding: 'hex' });
  const given = [{ value: Uint8Array.of(255), headers: { h: 'a' } }, { value: null }, { value: '' }];
  await Promise.all(given.map((record) => kafka.produce('new', record)));
  expect(await records).toEqual([
    { partition: 0, offset: 0, key: null, value: 'ff', headers: { h: '61' } },
    { partition: 0, offset: 1, key: null, value: '', headers: {} },
    { partition: 1, offset: 0, key: null, value: null, headers: {} },
  ]);
});

test('produce() appends an array as one batch per partition', async () => {
  const { kafka, port } = await start({ topics: { orders: { partitions: 2 } } });
  await kafka.produce('orders', { value: 'a' });
  const positions = await kafka.produce('orders', [{ value: 'b' }, { value: 'c', partition: 0 }, { value: 'd' }]);
  await expect(kafka.produce('orders', [{ value: 'e' }, { value: 'f', partition: 2 }])).rejects.toThrow(RangeError);
  const partitions = [0, 1].map((partition) => ({ partition, partitionMaxBytes: 1000 }));
  const client = await rawClient({ host: '127.0.0.1', port });
  const reply = await client.ask('Fetch', { topics: [{ topic: 'orders', partitions }] }, 11);
  const batchSizes = reply!.responses[0]!.partitions.map(({ records }) =>
    splitBatches(records!).map(({ count }) => count),
  );
  expect({ positions, batchSizes, values: readValues(kafka) }).toEqual({
    positions: [
      { partition: 1, offset: 0 },
      { partition: 0, offset: 1 },
      { partition: 1, offset: 1 },
    ],
    batchSizes: [[1, 1], [2]],
    values: ['a', 'c', 'b', 'd'],
  });
});

test.each([
  ['error', []],
  ['partition-error', ['a']],
] as const)('after %s for one partition of a request, the broker has %j', async (fault, stored) => {
  const { kafka } = await start({ topics: { orders: { partitions: 2 } } });
  const producer = connect(kafka).producer({ createPartitioner: Partitioners.DefaultPartitioner });
  onTestFinished(() => producer.disconnect());
  await producer.connect();
  const { fired } = kafka.inject({
    operation: 'produce',
    topic: 'orders',
    partition: 1,
    fault,
    code: 'MESSAGE_TOO_LARGE',
  });
  const messages = ['a', 'b'].map((value, partition) => ({ value, partition }));
  await expect(producer.send({ topic: 'orders', messages })).rejects.toMatchObject({ type: 'MESSAGE_TOO_LARGE' });
  await fired(now);
  expect(readValues(kafka)).toEqual(stored);
});

test('a declared topic takes the settings that CreateTopics takes', async () => {
  const config = { 'max.message.bytes': 200, 'compression.type': 'zstd', 'retention.ms': '-1' };
  const { kafka, client } = await start({ topics: { orders: { config } } });
  const results = [await client.produce('orders', 'a'), await client.produce('orders', 'b'.repeat(200))];
  expect([results, readValues(kafka)]).toEqual([[null, 'MESSAGE_TOO_LARGE'], ['a']]);
});

test('an admin client deletes a group with its offsets', async () => {
  const { kafka, client } = await start();
  await client.commit('billing', 'orders', 1);
  const admin = connect(kafka).admin();
  onTestFinished(() => admin.disconnect());
  await admin.deleteGroups(['billing']);
  expect([await admin.listGroups(), kafka.committedOffsets('billing', 'orders')]).toEqual([{ groups: [] }, [null]]);
});

// NestJS subscribes in this way when it starts, and exits on the error.
test('kafkajs cannot subscribe to a topic that was not declared', async () => {
  const { kafka } = await start({});
  await expect(startConsumer(kafka, true)).rejects.toMatchObject({ type: 'UNKNOWN_TOPIC_OR_PARTITION' });
});

test('a key gets the same partition as from kafkajs', async () => {
  const { kafka } = await start({ topics: { orders: { partitions: 100 } } });
  const producer = connect(kafka).producer({ createPartitioner: Partitioners.DefaultPartitioner });
  onTestFinished(() => producer.disconnect());
  await producer.connect();
  const record = { key: 'anna', value: 'a' };
  const [sent] = await producer.send({ topic: 'orders', messages: [record] });
  expect(await kafka.produce('orders', record)).toEqual({ partition: sent!.partition, offset: 1 });
});

test('markers and aborted records are neither read nor waited for', async () => {
  const { kafka, client } = await start();
  const producer = connect(kafka).producer({
    transactionalId: 't',
    createPartitioner: Partitioners.DefaultPartitioner,
  });
  onTestFinished(() => producer.disconnect());
  await producer.connect();
  async function begin(value: string) {
    const transaction = await producer.transaction();
    await transaction.send({ topic: 'orders', messages: [{ value }] });
    return transaction;
  }
  await (await begin('kept')).commit();
  await client.commit('billing', 'orders', 1);
  const open = await begin('dropped');
  await expect(kafka.waitForRecords('orders', 2, now)).rejects.toThrow('It has 1 record.\nAn open transaction');
  await expect(kafka.waitUntilCaughtUp('billing', 'orders', now)).rejects.toThrow('committed offset 1, end offset 3');
  await open.abort();
  await kafka.waitUntilCaughtUp('billing', 'orders');
  await (await begin('later')).commit();
  expect(readValues(kafka)).toEqual(['kept', 'later']);
});

test('a group is caught up only when no partition lags', async () => {
  const { kafka, client } = await start({ topics: { orders: { partitions: 2 } } });
  await kafka.produce('orders', { value: 'e1', partition: 0 });
  await client.commit('billing', 'orders', 1);
  await kafka.waitUntilCaughtUp('billing', 'orders');
  await kafka.produce('orders', { value: 'e2', partition: 1 });
  await expect(kafka.waitUntilCaughtUp('billing', 'orders', now)).rejects.toThrow(
    'orders partition 1: committed offset none, end offset 1',
  );
});

test('a timeout says what happened instead', async () => {
  const { kafka, client } = await start();
  const fault = kafka.inject('produce to order: lost-reply');
  await client.produce('orders', 'a');
  const errors = [await fault.fired(now).catch(String)];
  await startConsumer(kafka, false);
  errors.push(await kafka.waitUntilCaughtUp('billing', 'orders', now).catch(String));
  errors.push(await kafka.waitUntilCaughtUp('biling', 'orders', now).catch(String));
  await expect(`${errors.join('\n\n')}\n`).toMatchFileSnapshot('timeouts.txt');
});

test('a timeout does not suggest fromBeginning to a consumer that has read the records', async () => {
  const { kafka } = await start();
  await kafka.produce('orders', { value: 'e1' });
  const consumer = connect(kafka).consumer({ groupId: 'billing', maxWaitTimeInMs: 20, retry: { retries: 0 } });
  onTestFinished(() => consumer.disconnect());
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await new Promise<unknown>((resolve) =>
    consumer.run({ autoCommit: false, eachMessage: async (payload) => resolve(payload) }),
  );
  const explain = () =>
    kafka.waitUntilCaughtUp('billing', 'orders', now).catch((error) => error.message.split('\n').slice(2));
  const uncommitted = await explain();
  kafka.inject('commit-offset: lost-request');
  await consumer.commitOffsets([{ topic: 'orders', partition: 0, offset: '1' }]).catch(() => {});
  const lag = '  orders partition 0: committed offset none, end offset 1';
  expect([uncommitted, await explain()]).toEqual([
    [lag, 'The consumer reads from the first record, but has not committed an offset.'],
    [
      lag,
      'A commit got the fault "commit-offset: lost-request". Some clients commit again only after the next record.',
    ],
  ]);
});

test('a timeout says that the partition of a rule does not exist', async () => {
  const { kafka } = await start({ topics: { orders: { partitions: 2 } } });
  const explain = (rule: string) => kafka.inject(rule).fired(now).catch(String);
  expect(await explain('produce to orders partition 2: delay')).toContain(
    'Partition 2 does not exist. The topic "orders" has 2 partitions, numbered from 0.',
  );
  expect(await explain('produce to orders partition 1: delay')).not.toContain('does not exist');
  expect(await explain('produce to order partition 2: delay')).not.toContain('Partition 2');
});

test('a Map or a promise is rejected, not read as an empty object', async () => {
  const { kafka } = await start();
  const map = new Map([['a', 'b']]) as never;
  await expect(startKafka({ topics: map })).rejects.toThrow(/^topics must be .* an instance of Map$/);
  await expect(startKafka({ config: map })).rejects.toThrow(/^config must be .* an instance of Map$/);
  await expect(startKafka(Promise.resolve({}) as never)).rejects.toThrow(/^options must be .* an instance of Promise$/);
  await expect(kafka.produce('orders', { value: 'a', headers: map })).rejects.toThrow('record.headers must be');
  await kafka.produce('orders', { value: 'b', headers: Object.assign(Object.create(null), { h: 'c' }) });
  expect(kafka.records('orders')).toMatchObject([{ value: 'b', headers: { h: 'c' } }]);
});

test('close() rejects waits, discards held requests and frees the port', async () => {
  const { kafka, client, port } = await start();
  await expect(startKafka({ port })).rejects.toThrow(
    `cannot use port ${port}: it is in use; choose another with "port"`,
  );
  const fault = kafka.inject('produce: delay');
  const held = client.produce('orders', 'a');
  await fault.fired();
  const waiting = kafka.waitForRecords('orders', 1).catch(String);
  await kafka.close();
  await start({ port });
  expect([await held, await waiting]).toEqual([
    'lost',
    'Error: The server was closed while waiting for 1 record in the topic "orders".\nIt has 0 records.',
  ]);
  expect(() => kafka.inject('produce: delay')).toThrow('Cannot call inject() after the server was closed.');
});

test('a bad argument is named, with the valid choices', async () => {
  const topics = { orders: { config: { 'cleanup.policy': 'compact' } } };
  const { kafka } = await start({ topics, config: { 'auto.create.topics.enable': false } });
  const rejectAll = (call: (value: never) => unknown, values: unknown[]) =>
    values.map((value) => () => call(value as never));
  const calls = [
    ...rejectAll(startKafka, [null, { topic: {} }, { topics: ['a'] }, { topics: { a: 3 } }, { topics: { 'a b': {} } }]),
    ...rejectAll(startKafka, [{ topics: { a: { partitions: 0 } } }, { config: { 'num.partitions': 0 } }]),
    ...rejectAll(startKafka, [{ topics: { a: { numPartitions: 2 } } }]),
    ...rejectAll(startKafka, [{ port: '9092' }, { waitTimeout: 0 }]),
    ...rejectAll(kafka.inject, [undefined, 'commit: delay', 'produce: lost', { operation: 'join' }]),
    () => kafka.inject({ operation: 'join', fault: 'delay', topic: 'a' } as never),
    () => kafka.inject({ operation: 'join', fault: 'lost-reply', duration: 5 } as never),
    () => kafka.inject({ operation: 'join', fault: 'delay', code: 'X' } as never),
    () => kafka.inject({ operation: 'join', fault: 'delay', duration: '5s' as never }),
    () => kafka.inject({ operation: 'leave', fault: 'error', code: 'X' }),
    () => kafka.inject('join: delay 2 times').fired({ times: 3 }),
    () => kafka.inject('join: delay').release(),
    () => kafka.inject('join: lost-reply').release(),
    ...rejectAll(
      (record) => kafka.produce('orders', record),
      ['a', { value: { id: 1 } }, { value: 'a', partition: 1 }, { value: 'a' }],
    ),
    () => kafka.produce('order', { value: 'a' }),
    () => kafka.records('order'),
    () => kafka.records('orders', { encoding: 'json' as never }),
    () => kafka.waitUntilCaughtUp('billing', undefined as never),
    () => kafka.expireMembers('billing'),
    () => kafka.inject({ operation: 'produce', fault: 'partition-error', code: 'MESSAGE_TOO_LARGE' }),
    () => kafka.inject({ operation: 'fetch', topic: 'a', fault: 'partition-error', code: 'X' } as never),
    ...rejectAll((records) => kafka.produce('orders', records), [[], [{ value: 'a' }, 'b'], [{ value: 'a', key: 1 }]]),
    ...rejectAll(
      (config) => startKafka({ topics: { a: { config } } }),
      [{ 'max.message.bytes': '1MB' }, { 'max.message.bytes': null }, { 'remote.storage.enable': true }],
    ),
  ];
  const errors = await Promise.all(calls.map((call) => Promise.resolve().then(call).catch(String)));
  await expect(`${errors.join('\n')}\n`).toMatchFileSnapshot('argument-errors.txt');
});
