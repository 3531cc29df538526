// Fills a simulated broker with one kind of thing until it refuses, and prints the memory that this really took, as a
// share of the limit. Needs --expose-gc.
import { setImmediate } from 'node:timers/promises';
import { Broker } from '../../../../../../src/servers/kafka/broker/broker.ts';
import { createBatch } from '../../../../../../src/servers/kafka/protocol/record-text.ts';
import { encodeBatches } from '../../../../../../src/servers/wire/kafka/codec/batches.ts';
import { decodeRequest, encodeRequest } from '../../../../../../src/servers/wire/kafka/codec/frames.ts';
import { portLimits } from '../../../../../../src/servers/wire/kafka/port-limits.ts';
import { simulatedCluster } from '../../../../../../src/servers/wire/kafka/simulated/simulated-cluster.ts';

const storedBytes = 8 * 2 ** 20;

function produce(value, producerId = -1, baseSequence = -1, topic = 't') {
  const batch = createBatch({ key: null, value, headers: [] }, Date.now() + ++sent, {
    producerId,
    producerEpoch: 0,
    baseSequence,
  });
  const partitionData = [{ index: 0, records: encodeBatches([batch]) }];
  return ['Produce', 9, { acks: 1, topicData: [{ name: topic, partitionData }] }];
}

function join(groupId, version, metadata = new Uint8Array(20)) {
  const protocols = [{ name: 'range', metadata }];
  return ['JoinGroup', version, { groupId, sessionTimeoutMs: 600_000, protocolType: 'consumer', protocols }];
}

function commit(groupId, count) {
  const partitions = Array.from({ length: count }, (_, partitionIndex) => ({
    partitionIndex,
    committedOffset: 2 ** 40,
  }));
  return ['OffsetCommit', 8, { groupId, topics: [{ name: 't', partitions }] }];
}

const create = (name, numPartitions) => [
  'CreateTopics',
  7,
  { topics: [{ name, numPartitions, replicationFactor: 1 }] },
];

/** Each of these producers leaves a transaction open, with a partition and twenty offsets. */
function transactionStep(number, step) {
  const transactionalId = `id-${number}`;
  const producerId = number + 1;
  if (step === 0) return ['InitProducerId', 4, { transactionalId, transactionTimeoutMs: 600_000 }];
  if (step === 1)
    return ['TxnOffsetCommit', 5, { transactionalId, producerId, ...Object(commit(`group-${number}`, 20)[2]) }];
  const v3AndBelowTopics = [{ name: 't', partitions: [0] }];
  return [
    'AddPartitionsToTxn',
    3,
    { v3AndBelowTransactionalId: transactionalId, v3AndBelowProducerId: producerId, v3AndBelowTopics },
  ];
}

let sent = 0;
const kinds = {
  'tiny records': () => produce('x'),
  'small records': () => produce('x'.repeat(100)),
  'large records': () => produce('x'.repeat(100_000)),
  segments: () => produce('x', -1, -1, 'rolling'),
  producers: (n) => produce('x', Math.floor(n / 5), n % 5),
  topics: (n) => create(`topic-${n}`, 1),
  partitions: (n) => create(`topic-${n}`, 100),
  members: (n) => join(`group-${n}`, 3),
  'member ids': (n) => join(`group-${n}`, 5),
  groups: (n) => commit(`group-${n}`, 1),
  'transactional ids': (n) => ['InitProducerId', 4, { transactionalId: `id-${n}`, transactionTimeoutMs: 60_000 }],
  transactions: (n) => transactionStep(Math.floor(n / 3), n % 3),
  offsets: (n) => commit(`group-${n}`, 100),
};

async function used() {
  for (let round = 0; round < 3; round++) {
    await setImmediate();
    globalThis.gc();
  }
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

async function shareTakenBy(requestOf) {
  const broker = new Broker({ 'group.initial.rebalance.delay.ms': 0 }, Date.now());
  broker.createTopic('t', 100);
  broker.createTopic('rolling', 1, { 'segment.bytes': 100 });
  const cluster = simulatedCluster(broker);
  let isFull = false;
  const report = ({ kind }) => {
    isFull ||= kind === 'refused';
  };
  const address = { host: '127.0.0.1', port: 1 };
  cluster.attach({ address, listenerFor: async () => address, limits: { ...portLimits, storedBytes }, report });
  const connection = cluster.connect(null, () => {});
  const before = await used();
  for (let n = 0; !isFull; n++) {
    const [api, version, body] = requestOf(n);
    const frame = encodeRequest({ api, version, correlationId: n, clientId: 'a-service', body });
    // Bytes after the body are ignored, and must not be kept.
    await connection.send(decodeRequest(new Uint8Array(Buffer.concat([frame.subarray(4), Buffer.alloc(2000)]))));
  }
  const share = ((await used()) - before) / storedBytes;
  await cluster.close();
  return share;
}

const shares = {};
for (const [kind, requestOf] of Object.entries(kinds)) shares[kind] = await shareTakenBy(requestOf);
console.log(JSON.stringify(shares));
