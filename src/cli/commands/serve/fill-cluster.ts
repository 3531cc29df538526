// Puts a scenario's topics, records and offsets into a real cluster. They go through the port, which removes them again.

import { setTimeout as sleep } from 'node:timers/promises';
import { UsageError } from '../../../app/errors.js';
import type { KafkaContents } from '../../../engine/kafka-contents.js';
import type { RecordBatch } from '../../../kafka/protocol/record-batch.js';
import { batchOf } from '../../../kafka/protocol/record-text.js';
import type { LogRecord } from '../../../model/record.js';
import type { Address } from '../../../wire/kafka/cluster.js';
import { encodeBatches } from '../../../wire/kafka/codec/batches.js';
import { type ErrorName, errorName } from '../../../wire/kafka/codec/error-codes.js';
import type { ServeWording } from '../../../wording/en/serve.js';
import { StatusLine } from '../../terminal/status-line.js';
import type { PortClient } from './port-client.js';

/** A new topic or a first group takes a moment to get its leader. None of these errors has stored anything. */
const passingErrors: readonly ErrorName[] = [
  'COORDINATOR_LOAD_IN_PROGRESS',
  'COORDINATOR_NOT_AVAILABLE',
  'LEADER_NOT_AVAILABLE',
  'NOT_COORDINATOR',
  'NOT_LEADER_OR_FOLLOWER',
  'UNKNOWN_TOPIC_OR_PARTITION',
];
const timeoutMs = 20_000;
const retryMilliseconds = 100;
/** UTF-8 may take three times as many bytes, and Kafka takes batches of up to 1 MB. */
const batchCharacters = 256 * 1024;

interface Result {
  readonly errorCode: number;
  readonly errorMessage?: string | null;
}

/** @throws UsageError */
export async function fillCluster(
  { topics, records, offsets }: KafkaContents,
  client: PortClient,
  port: Address,
  words: ServeWording,
): Promise<void> {
  const status = new StatusLine();
  let sent = 0;
  const insist = async (topic: string, attempt: () => Promise<Result | undefined>) => {
    const error = await firstLastingError(async () => {
      status.update(() => words.loading(sent, records.length));
      return attempt();
    }, client.signal);
    if (error !== null) throw new UsageError(words.notLoaded(topic, error));
  };
  try {
    for (const topic of topics) await insist(topic.name, () => createTopic(client, port, topic));
    for (const { topic, partition, batch } of batchesOf(records)) {
      await insist(topic, () => produce(client, port, topic, partition, batch));
      sent += batch.records.length;
    }
    for (const offset of offsets) await insist(offset.topic, () => commitOffset(client, port, offset));
  } finally {
    status.clear();
  }
}

/** Null once an attempt succeeds. */
async function firstLastingError(attempt: () => Promise<Result | undefined>, signal: AbortSignal) {
  for (const end = performance.now() + timeoutMs; ; await sleep(retryMilliseconds)) {
    signal.throwIfAborted();
    const result = await attempt().catch((error: Error) => error);
    if (result instanceof Error) return result.message;
    const name = result ? errorName(result.errorCode) : 'LEADER_NOT_AVAILABLE';
    if (name === null) return null;
    if (!passingErrors.includes(name) || performance.now() > end)
      return result?.errorMessage ? `${name} (${result.errorMessage})` : name;
  }
}

async function createTopic(client: PortClient, port: Address, topic: KafkaContents['topics'][number]) {
  const configs = Object.entries(topic.config).map(([name, value]) => ({ name, value: String(value) }));
  const topics = [{ name: topic.name, numPartitions: topic.partitions, replicationFactor: -1, configs }];
  return (await client.ask(port, 'CreateTopics', { topics, timeoutMs })).topics[0];
}

/** Undefined while the partition has no leader. */
async function produce(client: PortClient, port: Address, name: string, index: number, batch: RecordBatch) {
  const { brokers, topics } = await client.ask(port, 'Metadata', { topics: [{ name }], allowAutoTopicCreation: false });
  const leaderId = topics[0]?.partitions.find(({ partitionIndex }) => partitionIndex === index)?.leaderId;
  const leader = brokers.find(({ nodeId }) => nodeId === leaderId);
  if (!leader) return undefined;
  const topicData = [{ name, partitionData: [{ index, records: encodeBatches([batch], -1) }] }];
  const { responses } = await client.ask(leader, 'Produce', { transactionalId: null, acks: -1, timeoutMs, topicData });
  return responses[0]?.partitionResponses[0];
}

async function commitOffset(client: PortClient, port: Address, committed: KafkaContents['offsets'][number]) {
  const { group, topic, partition, offset } = committed;
  const coordinator = await client.ask(port, 'FindCoordinator', { key: group });
  if (coordinator.errorCode !== 0) return coordinator;
  const topics = [{ name: topic, partitions: [{ partitionIndex: partition, committedOffset: offset }] }];
  return (await client.ask(coordinator, 'OffsetCommit', { groupId: group, topics })).topics[0]?.partitions[0];
}

/** Few large batches, each of one partition. */
function batchesOf(records: readonly LogRecord[]): { topic: string; partition: number; batch: RecordBatch }[] {
  const batches: { first: LogRecord; all: LogRecord[]; characters: number }[] = [];
  const open = new Map<string, (typeof batches)[number]>();
  for (const record of records) {
    const [log, characters] = [`${record.topic} ${record.partition}`, JSON.stringify(record).length];
    let batch = open.get(log);
    if (!batch || batch.characters + characters > batchCharacters) {
      batch = { first: record, all: [], characters: 0 };
      open.set(log, batch);
      batches.push(batch);
    }
    batch.all.push(record);
    batch.characters += characters;
  }
  return batches.map(({ first, all }) => {
    const numbered = all.flatMap((record, offsetDelta) =>
      batchOf(record, record.timestamp).records.map((each) => ({ ...each, offsetDelta })),
    );
    const batch = { ...batchOf(first, first.timestamp), lastOffsetDelta: all.length - 1, records: numbered };
    return { topic: first.topic, partition: first.partition, batch };
  });
}
