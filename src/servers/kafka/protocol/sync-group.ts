import type { ErrorCode } from '../errors.ts';
import type { MemberIdentity } from './heartbeat.ts';

export interface SyncGroupRequest extends MemberIdentity {
  readonly groupId: string;
  /** Unless null, this field and `protocolName` must match the group's. */
  readonly protocolType: string | null;
  readonly protocolName: string | null;
  /** Only the leader fills this in. */
  readonly assignments: readonly { readonly memberId: string; readonly assignment: Uint8Array }[];
}

export interface SyncGroupReply {
  readonly errorCode: ErrorCode;
  readonly protocolType: string | null;
  readonly protocolName: string | null;
  /** Empty if the leader assigned nothing to the member. */
  readonly assignment: Uint8Array;
}
