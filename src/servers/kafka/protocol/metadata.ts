import type { ErrorCode } from '../errors.ts';

export interface MetadataRequest {
  /** Null for all topics. */
  readonly topics: readonly { readonly name: string }[] | null;
  readonly allowAutoTopicCreation?: boolean;
}

/** Only for a topic that declares its replicas. Without a leader, the id is -1 and the error LEADER_NOT_AVAILABLE. */
export interface ReplicaNodes {
  readonly errorCode: ErrorCode;
  readonly leaderId: number;
  readonly replicaNodes: readonly number[];
  readonly isrNodes: readonly number[];
  readonly offlineReplicas: readonly number[];
}

export interface TopicMetadata {
  readonly errorCode: ErrorCode;
  readonly name: string;
  /** Null after an error. */
  readonly topicId: string | null;
  readonly partitions: readonly ({
    readonly partitionIndex: number;
    readonly leaderEpoch: number;
  } & Partial<ReplicaNodes>)[];
}

export interface MetadataReply {
  readonly topics: readonly TopicMetadata[];
}
