import type { ErrorCode } from '../errors.ts';

export interface CreatePartitionsRequest {
  /** `count` is the new total. `assignments` has an entry for each new partition. */
  readonly topics: readonly {
    readonly name: string;
    readonly count: number;
    readonly assignments?: readonly { readonly brokerIds: readonly number[] }[] | null;
  }[];
  readonly validateOnly: boolean;
}

export interface CreatePartitionsReply {
  readonly results: readonly {
    readonly name: string;
    readonly errorCode: ErrorCode;
    readonly errorMessage: string | null;
  }[];
}
