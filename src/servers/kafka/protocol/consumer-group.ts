// The requests of the consumer group protocol (KIP-848).

import type { ErrorCode } from '../errors.ts';
import type { Assignment } from './consumer-protocol.ts';

/** The member epochs with which a member joins, leaves, or leaves and keeps its place as a static member. */
export const specialEpochs = { join: 0, leave: -1, staticLeave: -2 } as const;

/** The first one is the default. */
export const SERVER_ASSIGNORS = ['uniform', 'range'] as const;
export type ServerAssignorName = (typeof SERVER_ASSIGNORS)[number];

/** A regular expression in the syntax of RE2. Only real clients send one, so the port compiles it. */
export interface TopicPattern {
  readonly source: string;
  matches(topic: string): boolean;
}

/** A field that is null, or a timeout of -1, is unchanged since the member's last heartbeat. */
export interface ConsumerGroupHeartbeatRequest {
  readonly groupId: string;
  readonly memberId: string;
  readonly memberEpoch: number;
  readonly instanceId: string | null;
  readonly rebalanceTimeoutMs: number;
  readonly subscribedTopicNames: readonly string[] | null;
  /** An empty source ends the subscription by pattern. */
  readonly subscribedTopicRegex: TopicPattern | null;
  readonly serverAssignor: string | null;
  /** The partitions that the member owns. */
  readonly topicPartitions: Assignment | null;
}

export interface ConsumerGroupHeartbeatReply {
  readonly errorCode: ErrorCode;
  readonly errorMessage: string | null;
  readonly memberId: string | null;
  readonly memberEpoch: number;
  readonly heartbeatIntervalMs: number;
  /** All partitions that the member may own; null if they have not changed. */
  readonly assignment: Assignment | null;
}

export interface ConsumerGroupDescribeRequest {
  readonly groupIds: readonly string[];
}

export interface DescribedConsumerGroup {
  readonly errorCode: ErrorCode;
  readonly errorMessage: string | null;
  readonly groupId: string;
  readonly groupState: string;
  readonly groupEpoch: number;
  readonly assignmentEpoch: number;
  readonly assignorName: string;
  readonly members: readonly {
    readonly memberId: string;
    readonly instanceId: string | null;
    readonly memberEpoch: number;
    readonly clientId: string;
    readonly subscribedTopicNames: readonly string[];
    readonly subscribedTopicRegex: string;
    /** Includes the partitions that the member has yet to revoke. */
    readonly assignment: Assignment;
    readonly targetAssignment: Assignment;
  }[];
}

export interface ConsumerGroupDescribeReply {
  readonly groups: readonly DescribedConsumerGroup[];
}
