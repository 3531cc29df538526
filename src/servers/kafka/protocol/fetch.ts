import type { ErrorCode } from '../errors.ts';
import type { RecordBatch } from './record-batch.ts';

/** The protocol codes for the isolation levels. */
export const isolationLevels = { read_uncommitted: 0, read_committed: 1 } as const;

export interface FetchPartition {
  readonly partition: number;
  /** Checked unless absent or -1 (rule L12). */
  readonly currentLeaderEpoch?: number;
  readonly fetchOffset: number;
  readonly partitionMaxBytes: number;
}

export interface FetchRequest {
  /** How long the broker may wait for `minBytes`. */
  readonly maxWaitMs: number;
  readonly minBytes: number;
  /** The first batch of a reply may exceed this limit and `partitionMaxBytes`. */
  readonly maxBytes: number;
  /** One of `isolationLevels`; absent for `read_uncommitted`. */
  readonly isolationLevel?: number;
  readonly topics: readonly {
    readonly topic: string;
    readonly partitions: readonly FetchPartition[];
  }[];
}

/** The producer's batches from `firstOffset` up to its next abort marker are aborted. */
export interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
}

/** The offsets are -1 after an error. */
export interface FetchedPartition {
  readonly partitionIndex: number;
  readonly errorCode: ErrorCode;
  readonly highWatermark: number;
  readonly lastStableOffset: number;
  readonly logStartOffset: number;
  /** Only for `read_committed`. The broker sends aborted batches too, and the consumer drops them. */
  readonly abortedTransactions?: readonly AbortedTransaction[];
  /** Whole batches, so the first may have records below `fetchOffset`. */
  readonly records: readonly RecordBatch[];
}

export interface FetchReply {
  readonly responses: readonly { readonly topic: string; readonly partitions: readonly FetchedPartition[] }[];
}
