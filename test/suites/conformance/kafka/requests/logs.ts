import type { RecordBatch } from '../../../../../src/servers/kafka/protocol/record-batch.ts';
import { encodeBatches } from '../../../../../src/servers/wire/kafka/codec/batches.ts';
import { edited, gzipped } from '../../../../support/kafka/edited-batches.ts';
import { rawClient } from '../../../../support/kafka/scripted-cluster.ts';
import { batch } from '../../../../support/kafka/wire-client.ts';
import { type Interview, strangeId } from './interview.ts';
import { create, type Topic } from './writer.ts';

const unknown: Topic = { name: 'none', topicId: strangeId };
const at = (timestamp: number, ...values: string[]) => batch(values, undefined, timestamp);
const bytesOf = (...batches: RecordBatch[]) => encodeBatches(batches);

function produceTo(topic: Topic, records: Uint8Array | null, index = 0) {
  return { acks: -1, timeoutMs: 5000, topicData: [{ ...topic, partitionData: [{ index, records }] }] };
}

function fetchFrom({ name, topicId }: Topic, fields: object = {}) {
  const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 100_000, ...fields }];
  return { maxWaitMs: 0, minBytes: 1, maxBytes: 100_000, topics: [{ topic: name, topicId, partitions }] };
}

export async function logs(broker: Interview): Promise<void> {
  await writing(broker);
  await idempotence(broker);
  await reading(broker);
  await waiting(broker);
}

async function writing(broker: Interview): Promise<void> {
  const one = at(1000, 'a');
  const plain = await create(broker, 'written', { 'max.message.bytes': '500' });
  const produce = (what: string, records: Uint8Array | null, topic = plain, index = 0) =>
    broker.ask(what, 'Produce', produceTo(topic, records, index));
  await broker.askInAll('a record', 'Produce', produceTo(plain, bytesOf(one)));
  await broker.askInAll('unknown topic', 'Produce', produceTo(unknown, bytesOf(one)));
  await produce('unknown partition', bytesOf(one), plain, 1);
  await broker.ask('acks=2', 'Produce', { ...produceTo(plain, bytesOf(one)), acks: 2 });
  await produce('no batch', new Uint8Array());
  await produce('two batches', bytesOf(one, one));
  await produce('a gap', bytesOf(batch(['a', undefined, 'c'])));
  await produce('a wrong CRC', bytesOf(one).with(17, 0));
  await produce('a base offset', bytesOf({ ...one, baseOffset: 5 }));
  await produce('LogAppendTime from the client', bytesOf({ ...one, timestampType: 'LogAppendTime' }));
  await produce('from the future', bytesOf(at(2 ** 50, 'a')));
  await produce('too large', bytesOf(at(1000, 'x'.repeat(500))));
  await produce('small enough when compressed', gzipped(at(1000, 'x'.repeat(5000))));
  await produce(
    'a wrong largest timestamp',
    edited(one, (bytes) => bytes.writeBigInt64BE(-1n, 35)),
  );
  await broker.ask('the last three as they are stored', 'Fetch', fetchFrom(plain, { fetchOffset: 11 }));
  const stamped = await create(broker, 'stamped', { 'message.timestamp.type': 'LogAppendTime' });
  await produce('to a topic with LogAppendTime', gzipped(one), stamped);
  await broker.ask('from a topic with LogAppendTime', 'Fetch', fetchFrom(stamped));
  await produce('too old', bytesOf(one), await create(broker, 'fresh', { 'message.timestamp.before.max.ms': '1000' }));
  await produce(
    'compacted, without a key',
    bytesOf(one),
    await create(broker, 'keyed', { 'cleanup.policy': 'compact' }),
  );
}

async function idempotence(broker: Interview): Promise<void> {
  const topic = await create(broker, 'idempotent');
  const fresh = { transactionalId: null, transactionTimeoutMs: 1000 };
  // The first request makes a real broker fetch a block of ids.
  while ((await broker.send('InitProducerId', fresh, 5)).errorCode !== 0);
  const { producerId } = await broker.ask('a new producer', 'InitProducerId', fresh, 5);
  const again = await broker.ask('the next epoch', 'InitProducerId', { ...fresh, producerId, producerEpoch: 0 }, 5);
  await broker.note('InitProducerId, the next epoch keeps the id', again.producerId === producerId);
  await broker.ask('an id without an epoch', 'InitProducerId', { ...fresh, producerId }, 5);
  const send = (what: string, producerEpoch: number, baseSequence: number, id = producerId, to = topic) => {
    const records = bytesOf(batch(['a', 'b'], { producerId: id, producerEpoch, baseSequence }, 1000));
    return broker.ask(what, 'Produce', produceTo(to, records));
  };
  await send('the first batch of a log, not from 0', 0, 4, producerId, await create(broker, 'untouched'));
  await send('a first batch', 0, 0);
  await send('the same again', 0, 0);
  await send('out of order', 0, 9);
  await send('a new epoch, not from 0', 1, 2);
  await send('a new epoch', 1, 0);
  await send('the old epoch', 0, 2);
  await send('an unknown producer, not from 0', 0, 7, again.producerId);
  await send('a negative sequence number', 1, -1);
}

async function reading(broker: Interview): Promise<void> {
  const topic = await create(broker, 'read');
  const { name } = topic;
  const lookUp = (timestamp: number, fields: object = {}) => ({
    replicaId: -1,
    topics: [{ name, partitions: [{ partitionIndex: 0, timestamp, ...fields }] }],
  });
  for (const time of [-1, -2, -3, 0]) await broker.ask(`${time} in an empty log`, 'ListOffsets', lookUp(time));
  for (const records of [bytesOf(at(1000, 'a', 'b')), gzipped(at(3000, 'c', 'd')), bytesOf(at(2000, 'e'))])
    await broker.send('Produce', produceTo(topic, records));
  await broker.askInAll('from inside a batch', 'Fetch', fetchFrom(topic, { fetchOffset: 3 }));
  await broker.askInAll('unknown topic', 'Fetch', fetchFrom(unknown));
  await broker.ask('unknown partition', 'Fetch', fetchFrom(topic, { partition: 1 }));
  await broker.ask('at the end', 'Fetch', fetchFrom(topic, { fetchOffset: 5 }));
  await broker.ask('past the end', 'Fetch', fetchFrom(topic, { fetchOffset: 6 }));
  await broker.ask('one byte', 'Fetch', fetchFrom(topic, { partitionMaxBytes: 1 }));
  await broker.ask('a future epoch', 'Fetch', fetchFrom(topic, { currentLeaderEpoch: 1 }));
  await broker.ask('read_committed', 'Fetch', { ...fetchFrom(topic, { fetchOffset: 4 }), isolationLevel: 1 });
  await broker.ask('an unknown session', 'Fetch', { ...fetchFrom(topic), sessionId: 7, sessionEpoch: 1 });
  for (const time of [-1, -2, -3, -4, -5, -6, -7, 1500, 3001])
    await broker.askInAll(`${time}`, 'ListOffsets', lookUp(time));
  await broker.ask('a future epoch', 'ListOffsets', lookUp(-1, { currentLeaderEpoch: 1 }));
  await broker.ask('unknown partition', 'ListOffsets', lookUp(-1, { partitionIndex: 1 }));
  const twice = [-1, -2].map((timestamp) => ({ partitionIndex: 0, timestamp }));
  await broker.ask('named twice', 'ListOffsets', { replicaId: -1, topics: [{ name, partitions: twice }] });
  const endOf = (leaderEpoch: number, currentLeaderEpoch = -1, partition = 0) => ({
    topics: [{ topic: name, partitions: [{ partition, currentLeaderEpoch, leaderEpoch }] }],
  });
  await broker.askInAll('the current epoch', 'OffsetForLeaderEpoch', endOf(0, 0));
  for (const epoch of [-1, 1]) await broker.ask(`epoch ${epoch}`, 'OffsetForLeaderEpoch', endOf(epoch));
  await broker.ask('from a future epoch', 'OffsetForLeaderEpoch', endOf(0, 1));
  await broker.ask('unknown partition', 'OffsetForLeaderEpoch', endOf(0, 0, 1));
  const before = (offset: number, partitionIndex = 0) => ({
    timeoutMs: 5000,
    topics: [{ name, partitions: [{ partitionIndex, offset }] }],
  });
  await broker.askInAll('inside a batch', 'DeleteRecords', before(1));
  for (const offset of [0, -2, 6]) await broker.ask(`before ${offset}`, 'DeleteRecords', before(offset));
  await broker.ask('unknown partition', 'DeleteRecords', before(0, 1));
  await broker.ask('below the start', 'Fetch', fetchFrom(topic));
  await broker.ask('0 after a deletion', 'ListOffsets', lookUp(0));
}

async function waiting(broker: Interview): Promise<void> {
  const topic = await create(broker, 'awaited');
  const reader = await rawClient(broker.address);
  const wait = (fetchOffset: number) => reader.ask('Fetch', { ...fetchFrom(topic, { fetchOffset }), maxWaitMs: 3000 });
  const first = wait(0);
  await broker.send('Metadata', { topics: [] });
  await broker.send('Produce', produceTo(topic, bytesOf(at(1000, 'a'))));
  await broker.note('Fetch, waiting for a record', await first);
  await broker.send('DeleteTopics', { topics: [{ name: topic.name }] });
  await create(broker, topic.name);
  await broker.note('Fetch, by the id of a deleted topic', await wait(0));
}
