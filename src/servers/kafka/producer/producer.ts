import type { Instant } from '../../../common/base/time.ts';
import type { LogRecord, NewRecord } from '../../../common/model/record.ts';
import { BrokerLink, type ClientNetwork, singleEntry } from '../client/broker-link.ts';
import { isRetriedSend, produceException } from '../client/exceptions.ts';
import { TopicMetadata } from '../client/topic-metadata.ts';
import { partitionName } from '../client/topic-partition.ts';
import { configureProducer, type ProducerConfig, type ProducerOverrides } from '../config/client-config.ts';
import { injectedMessage, KafkaRejection } from '../errors.ts';
import { batchBytes } from '../protocol/batch-size.ts';
import type { ProducedPartition } from '../protocol/produce.ts';
import { type BatchIdentity, noProducer } from '../protocol/record-batch.ts';
import { createBatch } from '../protocol/record-text.ts';
import { KeylessPartitioner } from './keyless-partitioner.ts';
import { partitionOfKey } from './partitioner.ts';
import { Sequences } from './sequences.ts';
import { TransactionRecords } from './transaction-records.ts';
import { Transactions } from './transactions.ts';

/** A record that the producer has accepted and given a partition. It may never reach the broker. */
export interface EnqueuedRecord {
  readonly record: NewRecord & { readonly partition: number };
  /** The producer's timestamp; null means the time of arrival at the broker. */
  readonly createTime: Instant | null;
  readonly state: 'pending' | 'acked' | 'nacked';
  /** Numbers the producer's sends. A retry keeps the number; a resend by the application gets a new one. */
  readonly send: number;
}

/** The result of delivering a record to the broker. */
export interface Acknowledgement {
  /** Stays `pending` while acks=all waits for the follower. Call `deliverRecord` again later to get the reply. */
  readonly enqueued: EnqueuedRecord;
  /** The record in the log; null if the broker rejected it and acks=0 hides the error. */
  readonly appended: LogRecord | null;
  /** The offset that the client sees: -1 with acks=0, null while there is no reply (rule P3). */
  readonly offset: number | null;
  /** The broker error that acks=0 hides from the client. */
  readonly rejection: KafkaRejection | null;
}

/**
 * The simulated `KafkaProducer`: call `enqueue`, then `deliverRecord` or `abandonRecord`. A second `deliverRecord` of
 * one send is a client retry, which the broker deduplicates if the producer is idempotent (rule P5). A second `enqueue`
 * of the same data is always a new record, in this session or the next (rules P4, P7).
 */
export class Producer {
  readonly config: ProducerConfig;
  readonly transactions: Transactions;
  readonly #link: BrokerLink;
  readonly #producerId: number;
  readonly #sequences = new Sequences();
  /** The partitioner for keyless records in each topic. */
  readonly #keylessPartitioners = new Map<string, KeylessPartitioner>();
  readonly #metadata = new Map<string, TopicMetadata>();
  /** The numbers of unacknowledged sends in each partition, oldest first. */
  readonly #inFlight = new Map<string, number[]>();
  /** Empty without a transactional id. */
  readonly #transactionRecords = new TransactionRecords<EnqueuedRecord, Acknowledgement>();
  /** How often the caller has tried each send; see `countAttempt`. */
  readonly #attempts = new Map<number, number>();
  #lastSend = 0;
  #firstSendOfTransaction = 0;
  #hasFatalError = false;

  /** @throws KafkaRejection ConfigException */
  constructor(network: ClientNetwork, config: ProducerOverrides = {}, clientId = 'producer-1') {
    this.config = configureProducer(config);
    this.#link = new BrokerLink(network, clientId);
    // Every producer takes an id, because it also seeds the partitioner.
    this.#producerId = this.#link.request('InitProducerId', { transactionalId: null }).producerId;
    this.transactions = new Transactions(this.#link, this.config, {
      begin: () => {
        this.#firstSendOfTransaction = this.#lastSend + 1;
      },
      flush: (now) => this.#flush(now),
      dropUnsent: () => this.#dropUnsent(),
    });
  }

  /**
   * Accepts a record and chooses its partition (rules P1, P2).
   * @throws KafkaRejection UNKNOWN_TOPIC_OR_PARTITION; KafkaException after a fatal error; what
   * `Transactions.addRecord` throws.
   */
  enqueue(record: NewRecord, createTime: Instant | null = null): EnqueuedRecord {
    const partition = this.#partitionFor(record);
    if (this.#hasFatalError) throw new KafkaRejection('KafkaException', 'the producer is unusable after a fatal error');
    this.transactions.addRecord();
    const enqueued: EnqueuedRecord = {
      record: { ...record, partition },
      createTime,
      state: 'pending',
      send: ++this.#lastSend,
    };
    const identity = this.#resolveIdentity(enqueued);
    if (this.transactions.id !== null) this.#transactionRecords.add(enqueued, identity);
    this.#inFlightOf(enqueued.record).push(enqueued.send);
    return enqueued;
  }

  /**
   * Throws if the client could not have sent the record yet, because too many earlier records of its partition are in
   * flight (rule P5).
   * @throws KafkaRejection max.in.flight.requests.per.connection
   */
  checkInFlight({ record, send }: Pick<EnqueuedRecord, 'record' | 'send'>): void {
    const max = this.config['max.in.flight.requests.per.connection'];
    if (this.#inFlightOf(record).indexOf(send) < max) return;
    throw new KafkaRejection(
      'max.in.flight.requests.per.connection',
      `the client sends it when fewer than ${max} records before it wait for their answers`,
    );
  }

  /** Whether the topic has gained partitions that the producer does not know yet (rule L11). */
  hasOutdatedMetadata(topic: string): boolean {
    return this.#metadata.get(topic)?.isOutdated() ?? false;
  }

  /**
   * Call it before each attempt of a send that the caller retries itself.
   * @throws KafkaRejection retries
   */
  countAttempt({ send }: Pick<EnqueuedRecord, 'send'>): void {
    const earlierAttempts = this.#attempts.get(send) ?? 0;
    if (earlierAttempts > this.config.retries)
      throw new KafkaRejection('retries', `the client retries a send at most ${this.config.retries} times`);
    this.#attempts.set(send, earlierAttempts + 1);
  }

  /**
   * Delivers the record to the broker, which appends it and replies. The reply can still be lost.
   * @throws KafkaRejection the broker's error, unless acks=0. After OUT_OF_ORDER_SEQUENCE_NUMBER the client keeps the
   * record, to retry it after the earlier one.
   */
  deliverRecord(enqueued: EnqueuedRecord, now: Instant): Acknowledgement {
    const outcome = this.#transactionRecords.outcomeOf(enqueued.send);
    if (outcome instanceof KafkaRejection) throw outcome;
    if (outcome) return outcome;
    if (!this.#transactionRecords.isSent(enqueued.send)) this.transactions.beforeRecord(now);
    const timestamp = enqueued.createTime ?? now;
    const { errorCode, errorMessage, baseOffset, logAppendTimeMs } = this.#deliver(enqueued, timestamp, now);
    const acked: EnqueuedRecord = { ...enqueued, state: 'acked' };
    // Without a leader the real client sends nothing, so neither `retries` nor `acks` matters (rule N3).
    if (errorCode === 'NOT_LEADER_OR_FOLLOWER' && errorMessage !== injectedMessage)
      throw new KafkaRejection(errorCode, errorMessage ?? '', 'TimeoutException');
    this.markSent(enqueued);
    if (errorCode !== null && errorCode !== 'REQUEST_TIMED_OUT') {
      const rejection = new KafkaRejection(
        errorCode,
        errorMessage ?? '',
        produceException(errorCode, this.config.retries),
      );
      if (this.#transactionRecords.isUnanswered(enqueued.send) && !isRetriedSend(errorCode))
        this.handleSendError(enqueued, errorCode);
      if (this.config.acks !== '0') throw rejection;
      this.#removeFromInFlight(enqueued);
      return { enqueued: acked, appended: null, offset: -1, rejection };
    }
    this.#sequences.settle(enqueued);
    const { topic, partition, key, value, headers } = enqueued.record;
    const storedAt = logAppendTimeMs === -1 ? timestamp : logAppendTimeMs;
    const appended: LogRecord = { topic, partition, offset: baseOffset, key, value, headers, timestamp: storedAt };
    // After REQUEST_TIMED_OUT, the leader has the record, but the follower does not yet.
    if (errorCode) return { enqueued, appended, offset: null, rejection: null };
    return this.acknowledge(enqueued, appended);
  }

  /** Handles the broker's reply for a record that it has stored and replicated. */
  acknowledge(enqueued: EnqueuedRecord, appended: LogRecord): Acknowledgement {
    this.#removeFromInFlight(enqueued);
    const acknowledgement: Acknowledgement = {
      enqueued: { ...enqueued, state: 'acked' },
      appended,
      offset: this.config.acks === '0' ? -1 : appended.offset,
      rejection: null,
    };
    this.#transactionRecords.setOutcome(enqueued.send, acknowledgement);
    return acknowledgement;
  }

  /**
   * Abandons a send after a permanent error or after `delivery.timeout.ms`. An idempotent producer starts a new epoch
   * for the partition and renumbers the remaining sends (KIP-360). A transactional one can only abort (rule X8).
   */
  abandonRecord(enqueued: EnqueuedRecord, code = 'REQUEST_TIMED_OUT'): EnqueuedRecord {
    if (this.transactions.id === null) this.#sequences.renumber(enqueued, { isAbandoned: true });
    else if (enqueued.send >= this.#firstSendOfTransaction) this.transactions.failRecord(code);
    this.#removeFromInFlight(enqueued);
    return { ...enqueued, state: 'nacked' };
  }

  /**
   * Abandons the send. CLUSTER_AUTHORIZATION_FAILED is also fatal for an idempotent producer
   * (`TransactionManager.maybeTransitionToErrorState`).
   */
  handleSendError(enqueued: EnqueuedRecord, code: string): void {
    this.abandonRecord(enqueued, code);
    this.#hasFatalError ||= code === 'CLUSTER_AUTHORIZATION_FAILED' && this.config['enable.idempotence'];
  }

  /**
   * A fatal error also fails the records that were queued before it (`Sender.maybeAbortBatches`).
   * @throws KafkaRejection ClusterAuthorizationException
   */
  checkUsable(): void {
    if (this.#hasFatalError)
      throw new KafkaRejection('ClusterAuthorizationException', 'the producer has dropped its queue');
  }

  /** Marks the record and all earlier records in its partition as sent. They can no longer be canceled (rule X2). */
  markSent({ record, send }: EnqueuedRecord): void {
    if (this.transactions.id === null) return;
    for (const earlierSend of this.#inFlightOf(record)) {
      if (earlierSend > send) break;
      this.#transactionRecords.markSent(earlierSend);
    }
  }

  /** Delivers the transaction's records before its end. Returns false if one has to wait for a retry. */
  #flush(now: Instant): boolean {
    for (const enqueued of this.#transactionRecords.unanswered()) {
      try {
        if (this.deliverRecord(enqueued, now).offset === null) return false;
      } catch (error) {
        if (!(error instanceof KafkaRejection)) throw error;
        // The earlier records have their replies, so no retry can close the gap.
        if (error.code === 'OUT_OF_ORDER_SEQUENCE_NUMBER') this.abandonRecord(enqueued, error.code);
        if (this.#transactionRecords.isUnanswered(enqueued.send)) return false;
        this.#transactionRecords.setOutcome(enqueued.send, error);
        if (this.transactions.state !== 'aborting') return false;
      }
    }
    return true;
  }

  #dropUnsent(): void {
    const aborted = new KafkaRejection('TransactionAbortedException', 'the transaction was aborted before it was sent');
    const unsent = this.#transactionRecords.unanswered().filter(({ send }) => !this.#transactionRecords.isSent(send));
    for (const enqueued of unsent) {
      this.#transactionRecords.setOutcome(enqueued.send, aborted);
      this.#removeFromInFlight(enqueued);
    }
  }

  #inFlightOf(record: EnqueuedRecord['record']): number[] {
    const name = partitionName(record);
    const sends = this.#inFlight.get(name) ?? [];
    this.#inFlight.set(name, sends);
    return sends;
  }

  #removeFromInFlight({ record, send }: EnqueuedRecord): void {
    const sends = this.#inFlightOf(record);
    this.#transactionRecords.settle(send);
    if (sends.includes(send)) sends.splice(sends.indexOf(send), 1);
  }

  /**
   * If the next send is out of order, the log lost acknowledged records. The producer recovers by bumping its epoch
   * (rule P6).
   */
  #deliver(enqueued: EnqueuedRecord, timestamp: Instant, now: Instant): ProducedPartition {
    const reply = this.#produce(enqueued, timestamp, now);
    if (reply.errorCode !== 'OUT_OF_ORDER_SEQUENCE_NUMBER' || this.transactions.id !== null) return reply;
    const [oldestInFlight] = this.#inFlightOf(enqueued.record);
    if (oldestInFlight !== enqueued.send || this.#sequences.isOvertaken(enqueued)) return reply;
    this.#sequences.renumber(enqueued, { isAbandoned: false });
    return this.#produce(enqueued, timestamp, now);
  }

  /** Replication cannot catch up during a step, so the request does not wait for the follower. */
  #produce(enqueued: EnqueuedRecord, timestamp: Instant, now: Instant): ProducedPartition {
    const { record } = enqueued;
    const transactionalId = this.transactions.id;
    const identity = this.#transactionRecords.identityOf(enqueued.send) ?? this.#resolveIdentity(enqueued);
    const plainBatch = createBatch(record, timestamp, identity);
    const batch = transactionalId === null ? plainBatch : { ...plainBatch, isTransactional: true };
    const topicData = [{ name: record.topic, partitionData: [{ index: record.partition, records: [batch] }] }];
    const acks = this.config.acks === 'all' ? -1 : Number(this.config.acks);
    const { responses } = this.#link.request('Produce', { transactionalId, acks, timeoutMs: 0, topicData }, now);
    return singleEntry(singleEntry(responses).partitionResponses);
  }

  #resolveIdentity(enqueued: EnqueuedRecord): BatchIdentity {
    if (!this.config['enable.idempotence']) return noProducer;
    const producer = this.transactions.producer ?? { producerId: this.#producerId, producerEpoch: 0 };
    return this.#sequences.assignIdentity(enqueued, producer);
  }

  #partitionFor(record: NewRecord): number {
    try {
      const count = this.#partitionCount(record);
      const partition =
        record.partition ?? this.#keyedPartition(record.key, count) ?? this.#keylessPartition(record, count);
      if (Number.isInteger(partition) && partition >= 0 && partition < count) return partition;
      throw new KafkaRejection('UNKNOWN_TOPIC_OR_PARTITION', `${record.topic} has no partition ${partition}`);
    } catch (error) {
      if (!(error instanceof KafkaRejection)) throw error;
      this.transactions.failRecord(error.code);
      // The real client waits for the partition to appear in the metadata, and times out after `max.block.ms`.
      throw new KafkaRejection(error.code, error.message, 'TimeoutException');
    }
  }

  /**
   * The cached partition count. The client refreshes it after `metadata.max.age.ms`, or when a record names an unknown
   * partition (`KafkaProducer.waitOnMetadata`).
   */
  #partitionCount({ topic, partition }: NewRecord): number {
    const { now } = this.#link.network;
    const metadata =
      this.#metadata.get(topic) ?? new TopicMetadata(this.#link, topic, this.config['metadata.max.age.ms']);
    this.#metadata.set(topic, metadata);
    metadata.refreshIfExpired(now);
    if (partition !== null && partition >= metadata.partitions) metadata.refresh(now);
    return metadata.partitions;
  }

  #keyedPartition(key: string | null, partitions: number): number | null {
    return key === null ? null : partitionOfKey(this.config['partitioner.class'], key, partitions);
  }

  /** Where the next keyless record goes, for each topic in which that is not the first partition. */
  get keylessPositions(): string[] {
    return [...this.#keylessPartitioners].flatMap(([topic, { partition }]) =>
      partition === 0 ? [] : `${topic}-${partition}`,
    );
  }

  #keylessPartition(record: NewRecord, partitions: number): number {
    const partitioner =
      this.#keylessPartitioners.get(record.topic) ?? new KeylessPartitioner(this.config, this.#producerId);
    this.#keylessPartitioners.set(record.topic, partitioner);
    const recordBytes = batchBytes(createBatch(record, 0));
    return partitioner.nextPartition(partitions, recordBytes, this.#link.network.now);
  }
}
