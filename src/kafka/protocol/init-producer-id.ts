import type { ErrorCode } from '../errors.js';

export interface InitProducerIdRequest {
  /** Null for a producer that is only idempotent. Transactions are not simulated. */
  readonly transactionalId: string | null;
}

export interface InitProducerIdReply {
  readonly errorCode: ErrorCode;
  readonly producerId: number;
  readonly producerEpoch: number;
}
