import type { ErrorCode } from '../errors.ts';

export interface OffsetForLeaderEpochRequest {
  readonly topics: readonly {
    readonly topic: string;
    readonly partitions: readonly {
      readonly partition: number;
      /** The current epoch as known to the client, or -1. */
      readonly currentLeaderEpoch: number;
      /** The epoch whose end offset is requested. */
      readonly leaderEpoch: number;
    }[];
  }[];
}

/** Both fields are -1 for an unknown epoch. */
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
