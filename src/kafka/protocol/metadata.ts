import type { ErrorCode } from '../errors.js';

export interface MetadataRequest {
  /** Null for all topics. */
  readonly topics: readonly { readonly name: string }[] | null;
  readonly allowAutoTopicCreation?: boolean;
}

export interface TopicMetadata {
  readonly errorCode: ErrorCode;
  readonly name: string;
  /** Null after an error. */
  readonly topicId: string | null;
  readonly partitions: readonly { readonly partitionIndex: number; readonly leaderEpoch: number }[];
}

export interface MetadataReply {
  readonly topics: readonly TopicMetadata[];
}
