import type { ErrorCode } from '../errors.ts';
import type { ByTopic } from './by-topic.ts';

export interface OffsetCommitRequest {
  readonly groupId: string;
  /** -1, with an empty member id, for a client that is not a member. */
  readonly generationIdOrMemberEpoch: number;
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly topics: ByTopic<{
    readonly committedOffset: number;
    readonly committedLeaderEpoch?: number;
    readonly committedMetadata: string | null;
  }>;
}

export interface OffsetCommitReply {
  readonly topics: ByTopic<{ readonly errorCode: ErrorCode }>;
}
