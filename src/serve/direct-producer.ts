import { isUint8Array } from 'node:util/types';
import { assertDefined } from '../common/base/assert.ts';
import { murmur2Partition } from '../servers/kafka/producer/murmur2.ts';
import { type BatchRecord, noProducer } from '../servers/kafka/protocol/record-batch.ts';
import type { Cluster } from '../servers/wire/kafka/cluster.ts';
import { encodeBatches } from '../servers/wire/kafka/codec/batches.ts';
import { errorName } from '../servers/wire/kafka/codec/error-codes.ts';
import type { WireRequest } from '../servers/wire/kafka/codec/frames.ts';
import type { ApiName, Draft, ReplyBody, RequestBody } from '../servers/wire/kafka/codec/messages.ts';
import { noUuid } from '../servers/wire/kafka/codec/messages.ts';
import type { BrokerReader } from './broker-reader.ts';
import { checkFields, checkInteger, checkObject, invalidArgument } from './checks.ts';
import { checkTopicName } from './kafka-options.ts';

/** A version in which Metadata and Produce identify topics by name. */
const apiVersion = 9;

interface Position {
  readonly partition: number;
  readonly offset: number;
}

interface NewRecord {
  /** The argument's name, for error messages. */
  readonly path: string;
  /** Not validated yet, because that requires the topic's partition count. */
  readonly partition: unknown;
  readonly content: Omit<BatchRecord, 'offsetDelta'>;
}

/** Sends a test's records straight to the cluster, so that they bypass the port and its faults. */
export class DirectProducer {
  private readonly cluster: Cluster;
  private readonly reader: BrokerReader;
  readonly #roundRobinCounters = new Map<string, number>();

  constructor(cluster: Cluster, reader: BrokerReader) {
    this.cluster = cluster;
    this.reader = reader;
  }

  /** Takes one record or an array, and returns one position or an array. */
  async produce(topic: string, input: unknown): Promise<Position | Position[]> {
    checkTopicName('topic', topic);
    if (!Array.isArray(input)) {
      const [position] = await this.#append(topic, [readRecord('record', input)]);
      return assertDefined(position, 'position');
    }
    if (input.length === 0) throw new RangeError('records must have at least one record, but it is empty');
    return this.#append(
      topic,
      Array.from(input, (record, index) => readRecord(`records[${index}]`, record)),
    );
  }

  async #append(topic: string, records: readonly NewRecord[]): Promise<Position[]> {
    const topicRef = { name: topic, topicId: noUuid };
    await this.#request('Metadata', { topics: [topicRef], allowAutoTopicCreation: true });
    const batches = new Map<number, BatchRecord[]>();
    const batchPositions = this.#choosePartitions(topic, records).map(({ partition, content }) => {
      const batch = batches.get(partition) ?? [];
      const offsetDelta = batch.length;
      batch.push({ ...content, offsetDelta });
      batches.set(partition, batch);
      return { partition, offsetDelta };
    });
    const partitionData = [...batches].map(([index, batch]) => ({ index, records: encodeBatch(batch) }));
    const topicData = [{ ...topicRef, partitionData }];
    const { responses } = await this.#request('Produce', { transactionalId: null, acks: 1, timeoutMs: 0, topicData });
    const results = new Map(responses[0]?.partitionResponses.map((result) => [result.index, result]));
    return batchPositions.map(({ partition, offsetDelta }) => {
      const { errorCode, errorMessage, baseOffset } = assertDefined(results.get(partition), 'produce reply');
      if (errorCode === 0) return { partition, offset: baseOffset + offsetDelta };
      throw new Error(
        `Cannot produce to ${topic}: ${errorName(errorCode)}${errorMessage ? ` (${errorMessage})` : ''}.`,
      );
    });
  }

  /** The keyless records of one call share a partition, and the next call takes the next one. */
  #choosePartitions(topic: string, records: readonly NewRecord[]) {
    const partitionCount = this.reader.logs(topic).length;
    const counter = this.#roundRobinCounters.get(topic) ?? 0;
    return records.map(({ path, partition: requestedPartition, content }) => {
      if (requestedPartition !== undefined)
        return { content, partition: checkInteger(`${path}.partition`, requestedPartition, 0, partitionCount - 1) };
      if (content.key !== null) return { content, partition: murmur2Partition(content.key, partitionCount) };
      this.#roundRobinCounters.set(topic, counter + 1);
      return { content, partition: counter % partitionCount };
    });
  }

  async #request<A extends ApiName>(api: A, body: Draft<RequestBody<A>>): Promise<ReplyBody<A>> {
    const connection = this.cluster.connect(null, () => {});
    const request = { api, version: apiVersion, correlationId: 0, clientId: '', body } as WireRequest;
    return (await connection.send(request).finally(() => connection.close())) as ReplyBody<A>;
  }
}

function encodeBatch(records: readonly BatchRecord[]): Uint8Array {
  const lastOffsetDelta = records.length - 1;
  return encodeBatches([{ ...noProducer, baseOffset: 0, lastOffsetDelta, timestampType: 'CreateTime', records }]);
}

function readRecord(path: string, input: unknown): NewRecord {
  const fields = checkFields(path, input, ['key', 'value', 'headers', 'partition']);
  const { key = null, value, headers = {}, partition } = fields;
  const content = {
    timestamp: Date.now(),
    key: readBytes(`${path}.key`, key),
    value: readBytes(`${path}.value`, value),
    headers: Object.entries(checkObject(`${path}.headers`, headers)).map(([name, header]) => ({
      key: name,
      value: readBytes(`${path}.headers.${name}`, header),
    })),
  };
  return { path, partition, content };
}

function readBytes(name: string, value: unknown): Uint8Array | null {
  if (typeof value === 'string') return Buffer.from(value);
  if (value === null || isUint8Array(value)) return value;
  throw invalidArgument(name, value, 'a string, a Uint8Array or null');
}
