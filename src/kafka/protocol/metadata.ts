import type { ErrorCode } from '../errors.js';

export interface MetadataRequest {
  /** Null for all topics. */
  readonly topics: readonly { readonly name: string }[] | null;
}

export interface MetadataReply {
  readonly topics: readonly {
    readonly errorCode: ErrorCode;
    readonly name: string;
    readonly partitions: readonly { readonly errorCode: ErrorCode; readonly partitionIndex: number }[];
  }[];
}
