import type { ErrorCode } from '../errors.ts';
import type { ByTopic } from './by-topic.ts';

export interface OffsetFetchRequest {
  /** If set, a partition with an offset in an open transaction returns UNSTABLE_OFFSET_COMMIT. */
  readonly requireStable?: boolean;
  readonly groups: readonly {
    readonly groupId: string;
    /** Only a member with the consumer group protocol identifies itself. */
    readonly memberId?: string | null;
    readonly memberEpoch?: number;
    /** Null for all the offsets of the group. */
    readonly topics: readonly { readonly name: string; readonly partitionIndexes: readonly number[] }[] | null;
  }[];
}

export interface OffsetFetchReply {
  readonly groups: readonly {
    readonly groupId: string;
    /** `committedOffset` is -1 if nothing is committed. */
    readonly topics: ByTopic<{
      readonly committedOffset: number;
      readonly committedLeaderEpoch: number;
      readonly metadata: string;
      readonly errorCode: ErrorCode;
    }>;
    readonly errorCode: ErrorCode;
  }[];
}
