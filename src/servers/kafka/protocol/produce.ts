import type { ErrorCode } from '../errors.ts';
import type { RecordBatch } from './record-batch.ts';

export interface ProduceRequest {
  /** Needed if a batch is transactional. */
  readonly transactionalId?: string | null;
  /** 0, 1, or -1 for all replicas. With 0 the broker still responds, but the reply must not go over the network. */
  readonly acks: number;
  /** How long the broker may wait for the follower. */
  readonly timeoutMs: number;
  readonly topicData: readonly {
    readonly name: string;
    /** Kafka accepts exactly one batch per partition. */
    readonly partitionData: readonly { readonly index: number; readonly records: readonly RecordBatch[] }[];
  }[];
}

export interface ProducedPartition {
  readonly index: number;
  /** After REQUEST_TIMED_OUT the leader has the batch, and the other fields are set. */
  readonly errorCode: ErrorCode;
  readonly baseOffset: number;
  /** The stored timestamp if the topic has LogAppendTime or the batch was a retry; otherwise -1. */
  readonly logAppendTimeMs: number;
  readonly logStartOffset: number;
  readonly errorMessage: string | null;
}

export interface ProduceReply {
  readonly responses: readonly { readonly name: string; readonly partitionResponses: readonly ProducedPartition[] }[];
}
