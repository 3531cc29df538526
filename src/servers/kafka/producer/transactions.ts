import type { Instant } from '../../../common/base/time.ts';
import { type BrokerLink, singleEntry } from '../client/broker-link.ts';
import type { GroupMetadata } from '../client/offset-commit.ts';
import type { TopicPartition } from '../client/topic-partition.ts';
import type { ProducerConfig } from '../config/client-config.ts';
import { type ErrorCode, KafkaRejection } from '../errors.ts';
import type { ProducerIdentity } from './sequences.ts';
import {
  classifyCallError,
  classifyRecordError,
  type TransactionCallName,
  type TransactionFailure,
} from './transaction-errors.ts';

interface SendOffsets {
  readonly name: 'send-offsets';
  readonly group: GroupMetadata;
  readonly offsets: readonly (TopicPartition & { readonly offset: number; readonly metadata: string })[];
}

export type TransactionCall = { readonly name: Exclude<TransactionCallName, 'send-offsets'> } | SendOffsets;

/** A call that has passed the client's checks. */
export interface TransactionRequest {
  /** Whether the transaction never reached the broker, so that ending it sends no request. */
  readonly isLocal: boolean;
  /**
   * Call it again for a retry after a lost reply.
   * @throws KafkaRejection the broker's error, with the exception that the application gets.
   */
  send(now: Instant): void;
  /** Delivers a delayed request that the client has since resent or given up. Nobody reads the reply. */
  arriveLate(now: Instant): ErrorCode;
  /** Simulates a timeout: the application gets no reply, whether or not the request was sent. */
  timeOut(): void;
  /** Simulates an error reply from the broker, and returns the exception that the application gets. */
  refuse(code: string): string;
}

/** The producer's records that have no reply yet. */
export interface RecordQueue {
  /** Later records belong to a new transaction. */
  begin(): void;
  /** Delivers the queued records. Returns false if one fails or has to wait. */
  flush(now: Instant): boolean;
  /** Fails the records that are still in the buffer. */
  dropUnsent(): void;
}

/** The producer's state during each call that the Java client requires the application to retry after a timeout. */
const statesDuringCall = {
  'init-transactions': 'initializing',
  'commit-transaction': 'committing',
  'abort-transaction': 'aborting',
} as const;

/** Corresponds to `TransactionManager.State`. */
export type TransactionState =
  (typeof statesDuringCall)[keyof typeof statesDuringCall] | TransactionFailure['state'] | 'ready' | 'in-transaction';

interface ClientState {
  readonly state: TransactionState;
  /** The exception that caused the error state. */
  readonly error: string | null;
  /** Null until the coordinator assigns an id and an epoch. */
  readonly producer: ProducerIdentity | null;
  /** Whether the transaction has a record or an offset. */
  readonly isStarted: boolean;
  /** Calls that have timed out. The client still sends them, before its next request. */
  readonly lateOffsets: readonly SendOffsets[];
}

/** Java's `TransactionManager`, with transaction version 2 (rules X1 to X9). */
export class Transactions {
  readonly link: BrokerLink;
  readonly config: ProducerConfig;
  readonly records: RecordQueue;
  /** Null for a producer without transactions. */
  readonly id: string | null;
  #clientState: ClientState = {
    state: 'uninitialized',
    error: null,
    producer: null,
    isStarted: false,
    lateOffsets: [],
  };

  constructor(link: BrokerLink, config: ProducerConfig, records: RecordQueue) {
    this.link = link;
    this.config = config;
    this.records = records;
    this.id = config['transactional.id'];
  }

  get state(): TransactionState {
    return this.#clientState.state;
  }

  get producer(): ProducerIdentity | null {
    return this.#clientState.producer;
  }

  /** The transaction state as plain data; null without a transactional id. */
  get fingerprint(): unknown {
    return this.id === null ? null : this.#clientState;
  }

  /** @throws KafkaRejection IllegalStateException, or the exception of an error state. */
  checkReady(): void {
    this.#require('ready', 'begin a transaction');
  }

  /** Throws like `checkReady`. */
  begin(): void {
    this.checkReady();
    this.#update({ state: 'in-transaction' });
    this.records.begin();
  }

  /** Runs the client's checks. Throws like `begin`. */
  prepare(call: TransactionCall): TransactionRequest {
    this.#validateAndBeginCall(call);
    const isEnd = call.name === 'commit-transaction' || call.name === 'abort-transaction';
    const isLocal = isEnd && !this.#clientState.isStarted;
    let stateIfReplyLost: ClientState | null = null;
    let hasTimedOut = false;
    const timeOut = () => {
      if (hasTimedOut) return;
      hasTimedOut = true;
      this.#clientState = stateIfReplyLost ?? this.#clientState;
      if (call.name === 'send-offsets') this.#update({ lateOffsets: [...this.#clientState.lateOffsets, call] });
    };
    const refuse = (code: string) => {
      const failure = classifyCallError(call.name, code);
      if (failure) this.#fail(failure);
      else timeOut();
      return failure?.exception ?? 'TimeoutException';
    };
    const send = (now: Instant) => {
      this.#clientState = stateIfReplyLost ?? this.#clientState;
      let isQueueFlushed = this.#sendLateOffsets(now);
      if (isQueueFlushed && isEnd) isQueueFlushed = this.records.flush(now);
      this.#throwIfFailed();
      stateIfReplyLost = this.#clientState;
      const code = isQueueFlushed ? this.#sendRequest(call, isLocal, now) : 'REQUEST_TIMED_OUT';
      if (code) throw new KafkaRejection(code, `the broker answers ${code}`, refuse(code));
    };
    const stateWhenSent = this.#clientState;
    const arriveLate = (now: Instant) => {
      const currentState = this.#clientState;
      this.#clientState = stateWhenSent;
      const code = this.#sendRequest(call, isLocal, now);
      this.#clientState = currentState;
      return code;
    };
    return { isLocal, send, arriveLate, timeOut, refuse };
  }

  /** Closing a producer aborts its open transaction, and still sends any call that timed out (rule X9). */
  close(now: Instant): void {
    if (!this.#clientState.isStarted || this.state === 'fatal-error') return;
    try {
      this.prepare({ name: this.state === 'committing' ? 'commit-transaction' : 'abort-transaction' }).send(now);
    } catch (error) {
      if (!(error instanceof KafkaRejection)) throw error;
    }
  }

  /** A transactional producer accepts records only inside a transaction. Throws like `begin`. */
  addRecord(): void {
    if (this.id === null) return;
    this.#require('in-transaction', 'send a record');
    this.#update({ isStarted: true });
  }

  /** @throws KafkaRejection if the transaction has failed since the record was queued. */
  beforeRecord(now: Instant): void {
    this.#sendLateOffsets(now);
    this.#throwIfFailed();
  }

  /** Call this when the producer gives up on a record. */
  failRecord(code: string): void {
    if (this.state === 'in-transaction' || this.state === 'committing') this.#fail(classifyRecordError(code));
  }

  #validateAndBeginCall(call: TransactionCall): void {
    if (call.name === 'send-offsets') {
      const negativeOffset = call.offsets.find(({ offset }) => offset < 0);
      if (negativeOffset)
        throw new KafkaRejection('IllegalArgumentException', `Invalid negative offset ${negativeOffset.offset}`);
      this.#require('in-transaction', 'send offsets');
      this.#update({ isStarted: true });
      return;
    }
    const state = statesDuringCall[call.name];
    const isAbort = call.name === 'abort-transaction';
    if (this.state === state) return;
    const isAbortAfterError = isAbort && this.state === 'abortable-error';
    if (call.name === 'init-transactions') this.#require('uninitialized', 'initialize transactions');
    else if (!isAbortAfterError) this.#require('in-transaction', isAbort ? 'abort' : 'commit');
    if (isAbort) this.records.dropUnsent();
    this.#update({ state, error: null });
  }

  #require(state: TransactionState, action: string): void {
    const { error } = this.#clientState;
    if (this.id !== null && this.state === state) return;
    if (error === 'ProducerFencedException')
      throw new KafkaRejection(error, `cannot ${action}: the producer is fenced`);
    if (error === 'InvalidProducerEpochException')
      throw new KafkaRejection(error, `cannot ${action}: the producer has sent a record with an old epoch`);
    if (error)
      throw new KafkaRejection('KafkaException', `cannot ${action} after ${error}: ${invalidStateReasons[this.state]}`);
    const rejectionReason = this.id === null ? 'the producer has no transactional.id' : invalidStateReasons[this.state];
    throw new KafkaRejection('IllegalStateException', `cannot ${action}: ${rejectionReason}`);
  }

  /** Anything queued before an error fails with that error. */
  #throwIfFailed(): void {
    const { error } = this.#clientState;
    if (error) throw new KafkaRejection('KafkaException', `the transaction has failed with ${error}`, error);
  }

  /** Returns false if the client has to retry a call. */
  #sendLateOffsets(now: Instant): boolean {
    while (true) {
      const [call] = this.#clientState.lateOffsets;
      if (!call) return true;
      const code = this.#commitOffsets(call, now);
      const failure = code && classifyCallError(call.name, code);
      if (code && !failure) return false;
      this.#update({ lateOffsets: this.#clientState.lateOffsets.slice(1) });
      if (!failure) continue;
      const isIgnoredDuringAbort = this.state === 'aborting' && failure.state !== 'fatal-error';
      if (!isIgnoredDuringAbort) this.#fail(failure);
    }
  }

  #sendRequest(call: TransactionCall, isLocal: boolean, now: Instant): ErrorCode {
    if (call.name === 'send-offsets') return this.#commitOffsets(call, now);
    if (isLocal) {
      this.#update({ state: 'ready' });
      return null;
    }
    const { id: transactionalId, config, link } = this;
    const sendOnce = () =>
      call.name === 'init-transactions'
        ? link.request(
            'InitProducerId',
            { transactionalId, transactionTimeoutMs: config['transaction.timeout.ms'] },
            now,
          )
        : link.request('EndTxn', { ...this.#sender(), committed: call.name === 'commit-transaction' }, now);
    const firstReply = sendOnce();
    // The coordinator returns this error while it aborts an earlier producer's transaction.
    const { errorCode, producerId, producerEpoch } =
      firstReply.errorCode === 'CONCURRENT_TRANSACTIONS' ? sendOnce() : firstReply;
    if (!errorCode) this.#update({ state: 'ready', producer: { producerId, producerEpoch }, isStarted: false });
    return errorCode;
  }

  #commitOffsets({ group, offsets }: SendOffsets, now: Instant): ErrorCode {
    const topics = offsets.map(({ topic, partition, offset, metadata }) => ({
      name: topic,
      partitions: [{ partitionIndex: partition, committedOffset: offset, committedMetadata: metadata }],
    }));
    const reply = this.link.request('TxnOffsetCommit', { ...this.#sender(), ...group, topics }, now);
    const errorCodes = reply.topics.map(({ partitions }) => singleEntry(partitions).errorCode);
    return errorCodes.find((code) => code !== null) ?? null;
  }

  #sender() {
    return { transactionalId: this.id ?? '', producerId: -1, producerEpoch: -1, ...this.producer };
  }

  #fail({ state, exception }: TransactionFailure): void {
    this.#update({ state, error: state === 'uninitialized' ? null : exception, lateOffsets: [] });
  }

  #update(change: Partial<ClientState>): void {
    this.#clientState = { ...this.#clientState, ...change };
  }
}

/** For each state, the reason given when a call is not allowed in it. */
const invalidStateReasons: Readonly<Record<TransactionState, string>> = {
  uninitialized: 'the producer has not called initTransactions',
  initializing: 'initTransactions has timed out and must be called again',
  ready: 'the producer is initialized and has no open transaction',
  'in-transaction': 'a transaction is open',
  committing: 'commitTransaction has timed out and must be called again',
  aborting: 'abortTransaction has timed out and must be called again',
  'abortable-error': 'the transaction must be aborted',
  'fatal-error': 'the producer must be closed',
};
