import type { ErrorCode } from '../errors.ts';

export interface DeleteGroupsRequest {
  readonly groupsNames: readonly string[];
}

export interface DeleteGroupsReply {
  readonly results: readonly { readonly groupId: string; readonly errorCode: ErrorCode }[];
}
