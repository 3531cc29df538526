import type { ErrorCode } from '../errors.js';

export interface OffsetForLeaderEpochRequest {
  readonly topics: readonly {
    readonly topic: string;
    readonly partitions: readonly {
      readonly partition: number;
      /** The epoch that the client takes for the current one, or -1. */
      readonly currentLeaderEpoch: number;
      /** The epoch whose end it asks for. */
      readonly leaderEpoch: number;
    }[];
  }[];
}

/** Both are -1 for an epoch that the log does not know. */
export interface EpochEnd {
  readonly leaderEpoch: number;
  readonly endOffset: number;
}

export interface OffsetForLeaderEpochReply {
  readonly topics: readonly {
    readonly topic: string;
    readonly partitions: readonly (EpochEnd & { readonly partition: number; readonly errorCode: ErrorCode })[];
  }[];
}
