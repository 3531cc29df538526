import type { KafkaOperation } from '../../../model/names.js';
import type { ErrorName } from '../codec/error-codes.js';

/**
 * The faults of the scenarios, on a TCP connection. A lost request or reply closes the connection. `delay` holds the
 * request and `late-reply` the reply: for `milliseconds`, or with null until they are released.
 */
export type LinkFault =
  | { readonly kind: 'lost-request' | 'lost-reply' }
  /** The broker does not get the request. */
  | { readonly kind: 'error'; readonly code: ErrorName }
  | { readonly kind: 'delay' | 'late-reply'; readonly milliseconds: number | null };

/** Picks the first request that meets every condition given. */
export interface FaultRule {
  readonly operation: KafkaOperation;
  readonly fault: LinkFault;
  readonly clientId?: string;
  /** For `commit-offset`, `join` and `leave`. */
  readonly group?: string;
  /** For `produce`, `fetch` and `commit-offset`, like `partition`. */
  readonly topic?: string;
  readonly partition?: number;
  /** A commit of a greater offset, or a fetch that brings a record with a greater offset. */
  readonly pastOffset?: number;
  /** How many requests in a row get the fault; 1 unless given. */
  readonly times?: number;
}

/** What a request means, whatever its version. */
export interface RequestMeaning {
  readonly operation: KafkaOperation;
  readonly clientId: string;
  readonly group: string | null;
  /** `offset` is the one to commit, or the last one that a fetch brings; null for a produce. */
  readonly partitions: readonly {
    readonly topic: string;
    readonly partition: number;
    readonly offset: number | null;
  }[];
}
