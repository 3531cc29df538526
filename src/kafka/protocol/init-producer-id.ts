import type { ErrorCode } from '../errors.js';

export interface InitProducerIdRequest {
  /** Null for a producer that is only idempotent. Transactions are not simulated. */
  readonly transactionalId: string | null;
  /** What the producer had so far; both are absent or -1 for a new one. */
  readonly producerId?: number;
  readonly producerEpoch?: number;
}

export interface InitProducerIdReply {
  readonly errorCode: ErrorCode;
  readonly producerId: number;
  readonly producerEpoch: number;
}
