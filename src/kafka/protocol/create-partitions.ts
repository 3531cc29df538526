import type { ErrorCode } from '../errors.js';

export interface CreatePartitionsRequest {
  /** `count` is the new total. */
  readonly topics: readonly { readonly name: string; readonly count: number }[];
  readonly validateOnly: boolean;
}

export interface CreatePartitionsReply {
  readonly results: readonly {
    readonly name: string;
    readonly errorCode: ErrorCode;
    readonly errorMessage: string | null;
  }[];
}
