import type { ErrorCode } from '../errors.ts';

export interface InitProducerIdRequest {
  /** Null for a producer that is only idempotent. */
  readonly transactionalId: string | null;
  /** The producer's `transaction.timeout.ms`; needed with a transactional id. */
  readonly transactionTimeoutMs?: number;
  /** The producer's current id. This field and the epoch are absent or -1 for a new producer. */
  readonly producerId?: number;
  readonly producerEpoch?: number;
}

export interface InitProducerIdReply {
  readonly errorCode: ErrorCode;
  readonly producerId: number;
  readonly producerEpoch: number;
}
