import { isUint8Array } from 'node:util/types';
import { present } from '../../common/base/assert.js';
import { murmur2Partition } from '../../servers/kafka/producer/murmur2.js';
import { type BatchRecord, noProducer, type RecordBatch } from '../../servers/kafka/protocol/record-batch.js';
import type { Cluster } from '../../servers/wire/kafka/cluster.js';
import { encodeBatches } from '../../servers/wire/kafka/codec/batches.js';
import { errorName } from '../../servers/wire/kafka/codec/error-codes.js';
import type { WireRequest } from '../../servers/wire/kafka/codec/frames.js';
import type { ApiName, Draft, ReplyBody, RequestBody } from '../../servers/wire/kafka/codec/messages.js';
import { noUuid } from '../../servers/wire/kafka/codec/messages.js';
import type { BrokerReader } from './broker-reader.js';
import { checkFields, checkInteger, checkObject, invalidArgument } from './checks.js';
import { checkTopicName } from './kafka-options.js';

/** A version in which Metadata and Produce identify topics by name. */
const version = 9;

/** Sends a test's records straight to the cluster, so that they bypass the port and its faults. */
export class DirectProducer {
  readonly #keylessCounts = new Map<string, number>();

  constructor(
    private readonly cluster: Cluster,
    private readonly reader: BrokerReader,
  ) {}

  async produce(topic: string, given: unknown): Promise<{ partition: number; offset: number }> {
    const named = { name: checkTopicName('topic', topic), topicId: noUuid };
    const fields = checkFields('record', given, ['key', 'value', 'headers', 'partition']);
    const record = readRecord(fields);
    const header = { ...noProducer, baseOffset: 0, lastOffsetDelta: 0 };
    const batch: RecordBatch = { ...header, timestampType: 'CreateTime', records: [record] };
    const records = encodeBatches([batch]);
    await this.#ask('Metadata', { topics: [named], allowAutoTopicCreation: true });
    const partition = this.#choosePartition(topic, record.key, fields.partition);
    const topicData = [{ ...named, partitionData: [{ index: partition, records }] }];
    const { responses } = await this.#ask('Produce', { transactionalId: null, acks: 1, timeoutMs: 0, topicData });
    const { errorCode, errorMessage, baseOffset } = present(responses[0]?.partitionResponses[0], 'produce reply');
    if (errorCode === 0) return { partition, offset: baseOffset };
    throw new Error(`Cannot produce to ${topic}: ${errorName(errorCode)}${errorMessage ? ` (${errorMessage})` : ''}.`);
  }

  #choosePartition(topic: string, key: Uint8Array | null, wanted: unknown): number {
    const partitions = this.reader.logs(topic).length;
    if (wanted !== undefined) return checkInteger('record.partition', wanted, 0, partitions - 1);
    if (key !== null) return murmur2Partition(key, partitions);
    const count = this.#keylessCounts.get(topic) ?? 0;
    this.#keylessCounts.set(topic, count + 1);
    return count % partitions;
  }

  async #ask<A extends ApiName>(api: A, body: Draft<RequestBody<A>>): Promise<ReplyBody<A>> {
    const connection = this.cluster.connect(null, () => {});
    const request = { api, version, correlationId: 0, clientId: '', body } as WireRequest;
    return (await connection.send(request).finally(() => connection.close())) as ReplyBody<A>;
  }
}

function readRecord({ key = null, value, headers = {} }: Readonly<Record<string, unknown>>): BatchRecord {
  return {
    offsetDelta: 0,
    timestamp: Date.now(),
    key: readBytes('record.key', key),
    value: readBytes('record.value', value),
    headers: Object.entries(checkObject('record.headers', headers)).map(([name, each]) => ({
      key: name,
      value: readBytes(`record.headers.${name}`, each),
    })),
  };
}

function readBytes(name: string, value: unknown): Uint8Array | null {
  if (typeof value === 'string') return Buffer.from(value);
  if (value === null || isUint8Array(value)) return value;
  throw invalidArgument(name, value, 'a string, a Uint8Array or null');
}
