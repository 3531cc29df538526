import type { ErrorCode } from '../errors.ts';

/** Identifies the sender of a group request. */
export interface MemberIdentity {
  readonly generationId: number;
  readonly memberId: string;
  readonly groupInstanceId: string | null;
}

/** The identity of an administrator or a consumer with manually assigned partitions. */
export const noMember: MemberIdentity = { generationId: -1, memberId: '', groupInstanceId: null };

export interface HeartbeatRequest extends MemberIdentity {
  readonly groupId: string;
}

export interface HeartbeatReply {
  readonly errorCode: ErrorCode;
}
