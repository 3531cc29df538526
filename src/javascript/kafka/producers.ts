import { assertDefined } from '../../common/base/assert.ts';
import type { LogRecord } from '../../common/model/record.ts';
import { BrokerLink, singleEntry } from '../../servers/kafka/client/broker-link.ts';
import { produceException } from '../../servers/kafka/client/exceptions.ts';
import { KafkaRejection } from '../../servers/kafka/errors.ts';
import type { ProducedPartition } from '../../servers/kafka/protocol/produce.ts';
import type { RecordBatch } from '../../servers/kafka/protocol/record-batch.ts';
import { toLogRecord } from '../../servers/kafka/protocol/record-text.ts';
import { decodeBatches } from '../../servers/wire/kafka/codec/batches.ts';
import { errorNumber } from '../../servers/wire/kafka/codec/error-codes.ts';
import { kafkaClient } from '../../simulator/engine/operations/client-library.ts';
import { injectedFailure, KafkaCall } from '../../simulator/engine/operations/kafka-call.ts';
import { type ServerResult, successResult } from '../../simulator/engine/operations/server-call.ts';
import type { KafkaWorld } from '../../simulator/engine/world/kafka-world.ts';
import type { ProgramInstance } from '../instance/instance.ts';
import type { HeldRecords } from '../loops/records.ts';
import { type Exchange, loseRequest, type RequestFailure, toFailure } from './exchange.ts';
import type { LastingFaults } from './lasting-faults.ts';
import { checkSentTopic } from './missing-setup.ts';

const maxUnpackedBytes = 64 * 1024 * 1024;
const noOffset = -1;
/** The service's own client retries. */
const simulatedRetries = 0;

/** Appends one batch to one partition, which is what Kafka does atomically. The trace names its first record. */
class BatchCall extends KafkaCall {
  readonly records: readonly LogRecord[];
  readonly append: () => ProducedPartition;
  readonly name = 'produce';
  override readonly subject: string | null;
  override readonly client = { ...kafkaClient, noReply: loseRequest };
  readonly values: readonly string[];
  readonly retriedTopic: string;

  constructor(world: KafkaWorld, records: readonly LogRecord[], append: () => ProducedPartition) {
    super(world);
    this.records = records;
    this.append = append;
    this.values = records.flatMap((record) => world.recorder.eventIdOf(record) ?? []);
    this.subject = this.values[0] ?? null;
    this.retriedTopic = assertDefined(records[0], 'record of a batch').topic;
  }

  execute(): ServerResult {
    const { topic, partition } = assertDefined(this.records[0], 'record of a batch');
    const { errorCode, errorMessage, baseOffset: offset } = this.append();
    // The leader has the batch, but the followers do not.
    const unanswered = errorCode === 'REQUEST_TIMED_OUT';
    if (errorCode && !unanswered)
      throw new KafkaRejection(errorCode, errorMessage ?? '', produceException(errorCode, simulatedRetries));
    const record = { topic, partition, offset, event: this.subject };
    return { ...successResult({ kind: 'record', record }, offset), unanswered };
  }

  async refuse(code: string): Promise<ServerResult> {
    return injectedFailure(code, produceException(code, simulatedRetries));
  }
}

interface SentBatch {
  readonly topic: string;
  readonly partition: number;
  readonly acks: number;
  readonly batch: RecordBatch;
}

/** A retry has the same records, but may have other partitions and timestamps. */
function listContents(topic: string, batch: RecordBatch): string[] {
  return batch.records.map((record) => {
    const { key, value } = toLogRecord(topic, 0, batch, record);
    return JSON.stringify([topic, key, value]);
  });
}

/** Serves the producers of one start of a service. */
export class Producers {
  readonly instance: ProgramInstance;
  readonly held: HeldRecords;
  readonly lastingFaults: LastingFaults;
  /** The batches that the broker would recognize as retries. Its own fingerprint omits them. */
  readonly appended = new Set<string>();
  /** The broker's producer ids depend on the schedule, so the clients get their own numbers. */
  readonly #brokerIds = new Map<number, number>();
  #count = 0;

  constructor(instance: ProgramInstance, held: HeldRecords, lastingFaults: LastingFaults) {
    this.instance = instance;
    this.held = held;
    this.lastingFaults = lastingFaults;
  }

  createId(): number {
    return ++this.#count;
  }

  async produce(exchange: Exchange<'Produce'>, location: string | null): Promise<void> {
    const { instance } = this;
    const { acks, topicData } = exchange.body;
    if (acks === 0 || acks === 1) instance.module.behaviors.add(`acks-${acks}`);
    const retryError = this.lastingFaults.expectsRetry && (await this.#refuseRetry(exchange));
    if (retryError) return exchange.fail(acks === 0 ? 'lost' : retryError);
    let lasting: { readonly failure: RequestFailure; readonly content: string } | null = null;
    const beginLastingFault = () => lasting && this.lastingFaults.begin('produce', lasting.failure, lasting.content);
    const responses = [];
    for (const { name: topic, partitionData } of topicData) {
      const partitionResponses = [];
      for (const { index: partition, records } of partitionData) {
        const batch = await this.#decode(records);
        const first = toLogRecord(topic, partition, batch, assertDefined(batch.records[0], 'record of a batch'));
        const problem = checkSentTopic(instance.process, location, first);
        if (problem) return instance.fail(problem);
        const { failure, baseOffset, lasts } = await this.#send({ topic, partition, acks, batch }, location);
        if (failure && lasts) lasting ??= { failure, content: listContents(topic, batch)[0] ?? '' };
        // Without acks, a broker can report an error only by closing the connection.
        if (failure === 'lost' || (failure && acks === 0)) {
          beginLastingFault();
          return exchange.fail('lost');
        }
        partitionResponses.push({ index: partition, errorCode: errorNumber(failure), baseOffset });
      }
      responses.push({ name: topic, partitionResponses });
    }
    beginLastingFault();
    if (acks !== 0) exchange.reply({ responses });
  }

  async #decode(records: Uint8Array | null): Promise<RecordBatch> {
    const bytes = records ?? new Uint8Array();
    return singleEntry(await this.instance.compute(() => decodeBatches(bytes, maxUnpackedBytes)));
  }

  async #refuseRetry({ body }: Exchange<'Produce'>): Promise<RequestFailure | null> {
    const contents: string[] = [];
    for (const { name: topic, partitionData } of body.topicData)
      for (const { records } of partitionData) contents.push(...listContents(topic, await this.#decode(records)));
    return this.lastingFaults.refuse('produce', contents);
  }

  #send(sent: SentBatch, location: string | null) {
    const { topic, partition, batch } = sent;
    const { world, group } = this.instance.process;
    const records = batch.records.map((record) => toLogRecord(topic, partition, batch, record));
    return this.instance.request({
      locate: () => ({ label: 'send', location }),
      content: [records, batch.baseSequence],
      summary: `send ${JSON.stringify(records)}`,
      createCall: () => new BatchCall(world, records, () => this.#append(sent)),
      toReply: (result) => {
        const lasts = this.lastingFaults.isCurrent;
        if (result.kind !== 'value') return { failure: toFailure(result), baseOffset: noOffset, lasts };
        if (topic === group?.deadLetter) for (const record of records) this.held.markDeadLettered(record);
        return { failure: null, baseOffset: result.value as number, lasts };
      },
    });
  }

  #append({ topic, partition, acks, batch }: SentBatch): ProducedPartition {
    const { world, name } = this.instance.process;
    const link = new BrokerLink(world.network, name);
    const { producerId: ownId, baseSequence } = batch;
    const isIdempotent = ownId >= 0;
    if (isIdempotent && !this.#brokerIds.has(ownId))
      this.#brokerIds.set(ownId, link.request('InitProducerId', { transactionalId: null }).producerId);
    const records = [{ ...batch, producerId: this.#brokerIds.get(ownId) ?? ownId }];
    const topicData = [{ name: topic, partitionData: [{ index: partition, records }] }];
    const { responses } = link.request('Produce', { acks, timeoutMs: 0, topicData }, world.now());
    const reply = singleEntry(singleEntry(responses).partitionResponses);
    if (isIdempotent && reply.baseOffset !== noOffset)
      this.appended.add([ownId, topic, partition, baseSequence, reply.baseOffset].join());
    return reply;
  }
}
