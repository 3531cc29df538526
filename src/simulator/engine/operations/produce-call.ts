import { assertDefined } from '../../../common/base/assert.ts';
import type { LogRecord } from '../../../common/model/record.ts';
import type { SqlValue } from '../../../common/model/sql.ts';
import { produceException } from '../../../servers/kafka/client/exceptions.ts';
import { injectedMessage, KafkaRejection } from '../../../servers/kafka/errors.ts';
import type { Acknowledgement, EnqueuedRecord } from '../../../servers/kafka/producer/producer.ts';
import type { ProducerSession } from '../clients/producer-session.ts';
import type { KafkaWorld } from '../world/kafka-world.ts';
import { clientWithPrepare, injectedFailure, KafkaCall, toFailure } from './kafka-call.ts';
import { failureResult, type RetryPolicy, type ServerResult, successResult, unsentResult } from './server-call.ts';

/** The offset that a producer reports with acks=0. */
const unknownOffset = -1;

/** Sends one record to the broker. */
export class ProduceCall extends KafkaCall {
  readonly producer: ProducerSession;
  readonly eventId: string | null;
  /** Enqueues the record, or returns one that is already in the producer's buffer. */
  readonly enqueue: () => EnqueuedRecord;
  readonly name = 'produce';
  override readonly subject: string | null;
  /** Whether an unacknowledged record stays in the buffer for a retry. Otherwise the producer drops it. */
  readonly #staysQueued: boolean;
  #enqueued: EnqueuedRecord | null = null;
  retryPolicy: RetryPolicy | undefined;
  override readonly client = clientWithPrepare(() => {
    this.#enqueued = this.enqueue();
    this.producer.client.checkUsable();
    if (this.retryPolicy) this.retryPolicy = this.producer.beginSend(this.#enqueued);
  });

  constructor(
    world: KafkaWorld,
    producer: ProducerSession,
    eventId: string | null,
    enqueue: () => EnqueuedRecord,
    { staysQueued = false } = {},
  ) {
    super(world);
    this.producer = producer;
    this.eventId = eventId;
    this.enqueue = enqueue;
    this.subject = eventId;
    this.#staysQueued = staysQueued;
    // An `ack` step is a single attempt.
    this.retryPolicy = staysQueued ? undefined : producer.retryPolicy;
  }

  get values(): readonly SqlValue[] {
    return this.eventId === null ? [] : [this.eventId];
  }

  get producerState() {
    return this.producer.transactionState;
  }

  get assumeSuccess() {
    return this.producer.isOneWay ? () => this.#resultWithoutAck() : undefined;
  }

  execute(): ServerResult {
    const { client } = this.producer;
    const enqueued = this.#record();
    if (!this.#staysQueued && this.producer.isBehindHeldSend(enqueued)) {
      this.producer.hold(enqueued);
      return { ...unsentResult, isPending: true, isRetriable: true };
    }
    this.producer.release(enqueued);
    try {
      return this.#toResult(client.deliverRecord(enqueued, this.world.now()));
    } catch (error) {
      if (!(error instanceof KafkaRejection)) throw error;
      if (error.message === injectedMessage) {
        // As with an injected fault, one rejection represents all of the client's retries.
        client.handleSendError(enqueued, error.code);
        throw new KafkaRejection(error.code, error.message, this.#exceptionFor(error.code));
      }
      if (this.#staysQueued) throw error;
      if (error.exception === 'TimeoutException') return { ...failureResult(toFailure(error)), isRetriable: true };
      client.abandonRecord(enqueued);
      throw error;
    }
  }

  #toResult({ rejection, appended, offset }: Acknowledgement): ServerResult {
    if (rejection) {
      if (rejection.message === injectedMessage) this.producer.client.handleSendError(this.#record(), rejection.code);
      return this.#resultWithoutAck();
    }
    const reportedRecord = appended && { ...appended, offset: offset ?? appended.offset };
    const record = reportedRecord && {
      topic: reportedRecord.topic,
      partition: reportedRecord.partition,
      offset: reportedRecord.offset,
      event: this.eventId,
    };
    const result = successResult({ kind: 'record', record }, reportedRecord);
    // With acks=all the broker does not reply until the followers have the record.
    if (appended === null || offset !== null) return result;
    if (this.#staysQueued) return { ...result, unanswered: true };
    return { ...result, unanswered: true, isRetriable: true, checkReply: this.#watchReplication(appended) };
  }

  #watchReplication(appended: LogRecord): NonNullable<ServerResult['checkReply']> {
    const log = this.world.broker.partition(appended.topic, appended.partition);
    const leaderEpoch = log.epochs.current;
    return () => {
      if (log.isOffline || log.epochs.current !== leaderEpoch) return 'lost';
      if (appended.offset >= log.highWatermark) return 'pending';
      return this.#toResult(this.producer.client.acknowledge(this.#record(), appended));
    };
  }

  async refuse(code: string): Promise<ServerResult> {
    const { client } = this.producer;
    client.handleSendError(this.#record(), code);
    if (this.producer.isOneWay) return injectedFailure(code, null, this.#resultWithoutAck());
    return injectedFailure(code, this.#exceptionFor(code));
  }

  /** With acks=0 the producer waits for no reply. A rejected record looks as if it was sent. */
  #resultWithoutAck(): ServerResult {
    const { record, createTime } = this.#record();
    const { topic, partition } = record;
    const sentRecord: LogRecord = { ...record, offset: unknownOffset, timestamp: createTime ?? this.world.now() };
    return successResult(
      { kind: 'record', record: { topic, partition, offset: unknownOffset, event: this.eventId } },
      sentRecord,
    );
  }

  #exceptionFor(code: string): string {
    return produceException(code, this.producer.client.config.retries);
  }

  override async loseConnection(): Promise<void> {
    this.producer.release(this.#record());
    if (!this.#staysQueued || this.producer.isOneWay) this.producer.client.abandonRecord(this.#record());
    else if (!this.isServerDown()) this.producer.client.markSent(this.#record());
  }

  override async setInFlight(isInFlight: boolean): Promise<void> {
    if (isInFlight && !this.#staysQueued) this.producer.hold(this.#record());
    this.producer.client.markSent(this.#record());
  }

  #record(): EnqueuedRecord {
    return assertDefined(this.#enqueued, 'enqueued record');
  }
}
