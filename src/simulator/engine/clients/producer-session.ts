import { assertDefined } from '../../../common/base/assert.ts';
import type { Instant } from '../../../common/base/time.ts';
import { numberedRecord } from '../../../common/model/numbered-record.ts';
import type { NewRecord } from '../../../common/model/record.ts';
import { partitionName } from '../../../servers/kafka/client/topic-partition.ts';
import { findIdempotenceConflict } from '../../../servers/kafka/config/client-config.ts';
import { type EnqueuedRecord, Producer } from '../../../servers/kafka/producer/producer.ts';
import type { RecordTemplate } from '../../scenario/link/record.ts';
import type { ConfigValues } from '../../scenario/setup.ts';
import type { ProducerState } from '../../trace/transaction-event.ts';
import type { RetryPolicy } from '../operations/server-call.ts';
import { evaluate, evaluateNumber, evaluatePayload, type Scope } from '../participants/memory.ts';
import type { KafkaWorld } from '../world/kafka-world.ts';
import { withSpreadPartition } from './spread.ts';

export interface PreparedRecord {
  readonly record: NewRecord;
  readonly timestamp: Instant | null;
}

/** The Java client discards its metadata at the latest after it has reached no broker for this long. */
const metadataSurvivalMilliseconds = 5000;

/** A participant's Kafka producer, which lasts until the participant crashes or stops. */
export class ProducerSession {
  readonly world: KafkaWorld;
  /** The participant's name. */
  readonly owner: string;
  readonly config: ConfigValues;
  #client: Producer | null = null;
  /** The topics that it has sent to while the broker was up. */
  readonly #knownTopics = new Set<string>();
  /** The delayed sends and those behind them, by partition and in order. */
  readonly #heldSends = new Map<string, Set<EnqueuedRecord>>();

  constructor(world: KafkaWorld, owner: string, config: ConfigValues) {
    this.world = world;
    this.owner = owner;
    this.config = config;
    // Conflicting settings fail on the first send, not at the start.
    if (findIdempotenceConflict(config) === null) this.#client = new Producer(world.network, config, owner);
  }

  /** @throws KafkaRejection ConfigException */
  get client(): Producer {
    this.#client ??= new Producer(this.world.network, this.config, this.owner);
    return this.#client;
  }

  /** With acks=0, the producer expects no reply (rule P3). */
  get isOneWay(): boolean {
    return this.config.acks === '0';
  }

  /** Undefined if the settings conflict, so that nothing can be sent. */
  get retryPolicy(): RetryPolicy | undefined {
    const config = this.#client?.config;
    return (
      config && {
        retries: this.isOneWay ? 0 : config.retries,
        requestTimeout: config['request.timeout.ms'],
        callTimeout: config['delivery.timeout.ms'],
        duplicates: !config['enable.idempotence'],
      }
    );
  }

  /** Returns the policy for one send. Without the topic's metadata, it blocks only for `max.block.ms` (rule P4). */
  beginSend({ record }: EnqueuedRecord): RetryPolicy {
    const policy = { ...assertDefined(this.retryPolicy, 'retry policy'), request: record };
    const { downSince } = this.world.broker.outages;
    if (downSince === null) {
      this.#knownTopics.add(record.topic);
      return policy;
    }
    const hasMetadata =
      this.#knownTopics.has(record.topic) && this.world.now() - downSince < metadataSurvivalMilliseconds;
    return hasMetadata ? policy : { ...policy, callTimeout: this.client.config['max.block.ms'] };
  }

  /** An idempotent client keeps the order of a partition, so later sends wait for this one (rule P5). */
  hold(enqueued: EnqueuedRecord): void {
    if (!this.client.config['enable.idempotence'] || this.transactionState) return;
    const name = partitionName(enqueued.record);
    this.#heldSends.set(name, (this.#heldSends.get(name) ?? new Set()).add(enqueued));
  }

  isBehindHeldSend({ record, send }: EnqueuedRecord): boolean {
    const [first] = this.#heldSends.get(partitionName(record)) ?? [];
    return first !== undefined && first.send < send;
  }

  release(enqueued: EnqueuedRecord): void {
    this.#heldSends.get(partitionName(enqueued.record))?.delete(enqueued);
  }

  get keylessPositions(): readonly string[] {
    return this.#client?.keylessPositions ?? [];
  }

  /** Undefined without a `transactional.id`. */
  get transactionState(): ProducerState | undefined {
    const transactions = this.#client?.transactions;
    return transactions?.id ? transactions.state : undefined;
  }

  /** A clean shutdown aborts the open transaction. */
  close(): void {
    if (!this.transactionState || this.world.broker.outages.isDown) return;
    this.client.transactions.close(this.world.now());
    this.world.recordKafkaEvents();
  }

  /** @throws KafkaRejection unless the producer is ready for a transaction. */
  beginTransaction(): void {
    const { transactions } = this.client;
    transactions.begin();
    this.world.recorder.emit({ kind: 'transaction-began', actor: this.owner, transactionalId: transactions.id ?? '' });
  }

  /**
   * Builds record `number` of `count` from the template, counting from 1.
   * @throws NoValue
   */
  prepare(template: RecordTemplate, number: number, count: number, scope: Scope): PreparedRecord {
    const { topic, partition, key, headers, value, timestamp } = template;
    const record: NewRecord = {
      topic,
      partition: partition === null ? null : evaluateNumber(partition, scope),
      key: evaluate(key, scope),
      value: evaluatePayload(value, scope),
      headers: headers.map(([name, header]) => [name, evaluate(header, scope)] as const),
    };
    return { record: numberedRecord(record, number, count, this.world.recorder.eventIdPlaces(topic)), timestamp };
  }

  /**
   * Puts a record into the producer's buffer. The producer picks the partition.
   * @throws KafkaRejection UNKNOWN_TOPIC_OR_PARTITION, ConfigException
   */
  enqueue({ record, timestamp }: PreparedRecord): EnqueuedRecord {
    const { world } = this;
    const isSpread = world.isSpread(record.topic);
    return this.client.enqueue(
      isSpread ? withSpreadPartition(record, world.recorder.monitor.world) : record,
      timestamp,
    );
  }

  recordQueued(actor: string, { record }: EnqueuedRecord): void {
    const { topic, partition, key } = record;
    const { recorder } = this.world;
    recorder.emit({ kind: 'record-queued', actor, topic, partition, key, event: recorder.eventIdOf(record) });
  }

  /** Fails a buffered record: the delivery report carries `error`, and nothing reaches the broker. */
  failQueued(actor: string, enqueued: EnqueuedRecord, error: string): void {
    this.client.handleSendError(enqueued, error);
    const { recorder } = this.world;
    const event = recorder.eventIdOf(enqueued.record);
    recorder.emit({
      kind: 'operation',
      id: recorder.nextOperation(),
      arrived: false,
      actor,
      unit: 0,
      name: 'produce',
      subject: event,
      ...(event === null ? {} : { values: [event] }),
      fault: null,
      client: 'error',
      server: 'nothing',
      result: null,
      error: { code: error, constraint: null, position: null },
    });
  }
}
