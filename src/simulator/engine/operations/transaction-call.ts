import { assertDefined } from '../../../common/base/assert.ts';
import type { TransactionOperation } from '../../../common/model/names.ts';
import { KafkaRejection } from '../../../servers/kafka/errors.ts';
import type { TransactionCall as Call, TransactionRequest } from '../../../servers/kafka/producer/transactions.ts';
import type { OperationResult } from '../../trace/event.ts';
import type { ProducerSession } from '../clients/producer-session.ts';
import { kafkaClient } from './client-library.ts';
import { clientWithPrepare, injectedFailure, KafkaCall, toFailure } from './kafka-call.ts';
import {
  type ClientLibrary,
  failureResult,
  type RetryPolicy,
  type ServerResult,
  successResult,
} from './server-call.ts';

/** A transactional producer's blocking call to a coordinator. */
export class TransactionCall extends KafkaCall {
  readonly producer: ProducerSession;
  readonly call: Call;
  readonly name: TransactionOperation;
  #request: TransactionRequest | null = null;
  override readonly client: ClientLibrary = {
    ...clientWithPrepare(() => {
      this.#request = this.producer.client.transactions.prepare(this.call);
    }),
    sendsNothing: () => this.#preparedRequest().isLocal,
    noReply: () => {
      this.#preparedRequest().timeOut();
      return kafkaClient.noReply();
    },
  };

  constructor(producer: ProducerSession, call: Call) {
    super(producer.world);
    this.producer = producer;
    this.call = call;
    this.name = call.name;
  }

  get producerState() {
    return this.producer.transactionState;
  }

  /** The setting `retries` applies only to records. */
  get retryPolicy(): RetryPolicy {
    return {
      retries: Number.POSITIVE_INFINITY,
      requestTimeout: this.producer.client.config['request.timeout.ms'],
      callTimeout: this.producer.client.config['max.block.ms'],
      duplicates: false,
    };
  }

  execute(): ServerResult {
    this.#preparedRequest().send(this.world.now());
    return successResult(this.#summary());
  }

  async applyAbandoned(): Promise<ServerResult> {
    const code = this.#preparedRequest().arriveLate(this.world.now());
    this.world.recordKafkaEvents();
    return code
      ? failureResult(toFailure(new KafkaRejection(code, `the broker answers ${code}`)))
      : successResult(this.#summary());
  }

  /** A retriable error represents all retries within `max.block.ms`, although the clock does not advance. */
  async refuse(code: string): Promise<ServerResult> {
    return injectedFailure(code, this.#preparedRequest().refuse(code));
  }

  #summary(): OperationResult {
    const { call } = this;
    if (call.name !== 'send-offsets')
      return {
        kind: 'transaction',
        transactionalId: assertDefined(this.producer.client.transactions.id, 'transactional.id'),
      };
    const offsets = call.offsets.map(({ topic, partition, offset }) => ({ topic, partition, offset }));
    return { kind: 'offsets', group: call.group.groupId, offsets };
  }

  #preparedRequest(): TransactionRequest {
    return assertDefined(this.#request, 'transaction request');
  }
}
