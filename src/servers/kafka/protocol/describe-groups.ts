import type { ErrorCode } from '../errors.ts';

export interface DescribeGroupsRequest {
  readonly groups: readonly string[];
}

/** `protocolData` and `memberMetadata` are empty unless the group is `Stable`. */
export interface DescribedGroup {
  readonly errorCode: ErrorCode;
  readonly errorMessage: string | null;
  readonly groupId: string;
  readonly groupState: string;
  readonly protocolType: string;
  /** The name of the protocol. */
  readonly protocolData: string;
  readonly members: readonly {
    readonly memberId: string;
    readonly groupInstanceId: string | null;
    readonly clientId: string;
    readonly memberMetadata: Uint8Array;
    readonly memberAssignment: Uint8Array;
  }[];
}

export interface DescribeGroupsReply {
  readonly groups: readonly DescribedGroup[];
}
