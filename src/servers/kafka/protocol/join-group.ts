import type { ErrorCode } from '../errors.ts';

/** For a consumer, an assignor and the subscription that it needs. */
export interface GroupProtocol {
  readonly name: string;
  readonly metadata: Uint8Array;
}

export interface JoinGroupRequest {
  readonly groupId: string;
  readonly sessionTimeoutMs: number;
  /** -1 means the session timeout. */
  readonly rebalanceTimeoutMs: number;
  /** Empty if the client has no member id yet. */
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly protocolType: string;
  /** In order of preference. */
  readonly protocols: readonly GroupProtocol[];
}

export interface JoinedMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  /** The member's metadata for the chosen protocol. */
  readonly metadata: Uint8Array;
}

export interface JoinGroupReply {
  readonly errorCode: ErrorCode;
  readonly generationId: number;
  readonly protocolType: string | null;
  readonly protocolName: string | null;
  /** The id of the member that computes the assignment. */
  readonly leader: string;
  /** The leader keeps the current assignment. */
  readonly skipAssignment: boolean;
  readonly memberId: string;
  /** Empty unless the member is the leader. */
  readonly members: readonly JoinedMember[];
}
