// A producer and a full-log reader for the transaction and compaction recordings.

import { assertDefined } from '../../../../../src/common/base/assert.ts';
import type { RecordBatch } from '../../../../../src/servers/kafka/protocol/record-batch.ts';
import { bytesToHex, bytesToText, createBatch } from '../../../../../src/servers/kafka/protocol/record-text.ts';
import {
  encodeBatches,
  flags,
  type PackedBatch,
  splitBatches,
} from '../../../../../src/servers/wire/kafka/codec/batches.ts';
import { unpack } from '../../../../../src/servers/wire/kafka/codec/compression/unpack.ts';
import { errorName } from '../../../../../src/servers/wire/kafka/codec/error-codes.ts';
import { decodeRecords } from '../../../../../src/servers/wire/kafka/codec/records.ts';
import type { Interview } from './interview.ts';

export interface Topic {
  readonly name: string;
  readonly topicId: string;
}

export interface Producer {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
}

export async function create(broker: Interview, name: string, settings: Record<string, string> = {}): Promise<Topic> {
  return { name, topicId: await broker.createTopic(name, 1, settings) };
}

/** A real broker first has to load its coordinator, or to finish an abort. */
export async function initialized(
  broker: Interview,
  transactionalId: string,
  transactionTimeoutMs = 60_000,
): Promise<Producer> {
  await broker.send('FindCoordinator', { keyType: 1, coordinatorKeys: [transactionalId] });
  for (let attempt = 0; attempt < 100; attempt++) {
    const { errorCode, producerId, producerEpoch } = await broker.send('InitProducerId', {
      transactionalId,
      transactionTimeoutMs,
    });
    if (errorCode === 0) return { transactionalId, producerId, producerEpoch };
  }
  throw new Error(`${transactionalId} gets no producer id`);
}

/** Each record is `KEY=VALUE`, or `KEY` alone for a tombstone. */
export function keyed(records: string, timestamp = Date.now()): RecordBatch {
  const all = records.split(' ').flatMap((text, offsetDelta) => {
    const [key = '', value = null] = text.split('=');
    return createBatch({ key, value, headers: [] }, timestamp).records.map((record) => ({ ...record, offsetDelta }));
  });
  return {
    ...createBatch({ key: null, value: null, headers: [] }, timestamp),
    lastOffsetDelta: all.length - 1,
    records: all,
  };
}

export function produceOf(topic: Topic, batch: RecordBatch, transactionalId: string | null = null, isGzipped = false) {
  const partitionData = [{ index: 0, records: encodeBatches([batch], -1, isGzipped) }];
  return { transactionalId, acks: -1, timeoutMs: 5000, topicData: [{ ...topic, partitionData }] };
}

export function writeOf(
  { transactionalId, ...identity }: Producer,
  topic: Topic,
  baseSequence: number,
  records: string,
) {
  return produceOf(topic, { ...keyed(records), ...identity, baseSequence, isTransactional: true }, transactionalId);
}

/** Ends a transaction in version 2, and returns the producer with its next epoch. */
export async function ended(
  broker: Interview,
  producer: Producer,
  committed: boolean,
  what?: string,
): Promise<Producer> {
  const body = { ...producer, committed };
  const { producerId, producerEpoch } = await (what ? broker.ask(what, 'EndTxn', body) : broker.send('EndTxn', body));
  return { ...producer, producerId, producerEpoch };
}

/** Everything that a consumer receives starting at an offset. Kafka ends each reply at a segment boundary. */
export async function readLog(broker: Interview, { topicId }: Topic, isolationLevel: number, from = 0) {
  const batches: string[] = [];
  const aborted = new Set<number>();
  for (let fetchOffset = from; ;) {
    const topics = [{ topicId, partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 100_000 }] }];
    const { responses } = await broker.send('Fetch', { isolationLevel, maxBytes: 100_000, topics });
    const reply = assertDefined(responses[0]?.partitions[0], 'partition');
    const packed = splitBatches(reply.records ?? new Uint8Array());
    for (const batch of packed) batches.push(await batchText(batch));
    for (const { firstOffset } of reply.abortedTransactions ?? []) aborted.add(firstOffset);
    const last = packed.at(-1);
    const { errorCode, logStartOffset: start, lastStableOffset: stable, highWatermark: end } = reply;
    if (!last)
      return { error: errorName(errorCode), start, stable, end, aborted: [...aborted], batches: batches.join('; ') };
    fetchOffset = last.baseOffset + last.lastOffsetDelta + 1;
  }
}

async function batchText({ baseOffset, lastOffsetDelta, attributes, producerEpoch, count, bytes }: PackedBatch) {
  const body = await unpack(attributes & flags.compression, bytes.subarray(61), 2 ** 20);
  const shown = (field: Uint8Array | null) =>
    field && (attributes & flags.control ? bytesToHex(field) : bytesToText(field));
  const records = decodeRecords(body, count, () => 0, { items: 1000 }).map(
    ({ offsetDelta, key, value }) => ` ${baseOffset + offsetDelta}:${shown(key)}=${shown(value)}`,
  );
  const names = Object.entries(flags).flatMap(([name, bits]) => (attributes & bits ? name : []));
  const header = [...names, ...(producerEpoch < 0 ? [] : [`epoch ${producerEpoch}`])].join(', ');
  return `${baseOffset}-${baseOffset + lastOffsetDelta}${header && ` (${header})`}${records.join('')}`;
}
