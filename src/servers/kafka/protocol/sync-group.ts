import type { ErrorCode } from '../errors.js';
import type { MemberIdentity } from './heartbeat.js';

export interface SyncGroupRequest extends MemberIdentity {
  readonly groupId: string;
  /** Checked against the group's unless null, like `protocolName`. */
  readonly protocolType: string | null;
  readonly protocolName: string | null;
  /** Only the leader fills this in. */
  readonly assignments: readonly { readonly memberId: string; readonly assignment: Uint8Array }[];
}

export interface SyncGroupReply {
  readonly errorCode: ErrorCode;
  readonly protocolType: string | null;
  readonly protocolName: string | null;
  /** Empty if the leader has given the member nothing. */
  readonly assignment: Uint8Array;
}
