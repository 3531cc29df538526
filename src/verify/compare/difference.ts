/** A destination that the service writes to: a table, a Kafka topic or an HTTP stub. */
export interface Sink {
  readonly kind: 'table' | 'topic' | 'stub';
  readonly name: string;
}

/** The fields of a row (its columns), a record (`key`, `value` and headers) or a call (`request` and `body`). */
export type Item = readonly (readonly [field: string, value: string | null])[];

/**
 * One difference between a state and the fault-free state. Expected ids are translated to their counterparts in the
 * found state.
 */
export type Difference = { readonly sink: Sink } & (
  | { readonly kind: 'missing'; readonly item: Item }
  /** `isCopy` marks a duplicate: the fault-free run has the same item, but fewer times. */
  | { readonly kind: 'extra'; readonly item: Item; readonly isCopy: boolean }
  /** An event arrived ahead of an earlier event with the same key. */
  | { readonly kind: 'early'; readonly item: Item; readonly before: Item }
  | {
      readonly kind: 'changed';
      /** The fields that identify the item. */
      readonly item: Item;
      readonly fields: readonly {
        readonly field: string;
        readonly found: string | null;
        readonly expected: string | null;
      }[];
    }
) & {
    /** The number of items in the table, topic or stub. Allowed duplicates count once. */
    readonly count: { readonly found: number; readonly expected: number };
  };

/**
 * The classification of a difference:
 * - `lost` and `duplicated`: work is missing, or duplicated;
 * - `half-done`: the tables and the events disagree, because an event is lost or is a phantom;
 * - `parked`: the service deliberately gave up and dead-lettered the work;
 * - `reordered`: all work is done, but events with the same key are out of order;
 * - `interleaved`: multi-transaction inputs overlapped, and the final state matches no serial order;
 * - `different`: none of the others applies.
 */
export type Diagnosis =
  | { readonly name: 'lost' | 'duplicated' | 'different' | 'interleaved' }
  | {
      readonly name: 'half-done';
      readonly event: 'lost' | 'phantom';
      /** Set if a request that failed halfway left rows without their event. Like duplicates, they are extra work. */
      readonly isOfFailedRequest?: true;
      /** Set if the outbox row of a phantom was committed. The relay worked, so the verdict is that of a lost write. */
      readonly isFromOutbox?: true;
    }
  /**
   * With `isInputOrder`, the state is the result of the inputs in another order than they were acknowledged in. With
   * `isStale`, an event overtook one in another partition, and an outdated value remains.
   */
  | { readonly name: 'reordered'; readonly isForbidden: boolean; readonly isInputOrder?: true; readonly isStale?: true }
  | { readonly name: 'parked'; readonly sink: Sink };

/**
 * A difference that the baseline cannot prove harmless. Only a name or a structural heuristic suggests that it is, so
 * the user must decide.
 */
export interface Question {
  /** The entry that the user adds to `ignore` or `compare` to answer the question. */
  readonly entry: string;
  /** True if a name suggests that the difference is harmless, false if the structure of the table or event does. */
  readonly isByName: boolean;
  /** Set if the rows are an attempt log, leftover scratch rows or unrelated to any input. The report asks about these together. */
  readonly bookkeeping?: 'attempts' | 'scratch' | 'unrelated';
  /** Set if the difference is a call of a kind that the baseline never makes. */
  readonly isNewCall?: true;
  /**
   * Set if the difference appeared in a backlog and may only mean that the service handled several inputs as one batch.
   */
  readonly isOfGrouping?: boolean;
  /**
   * The index of an input command that failed between its side effects. Setting its `atomic` key answers the question.
   */
  readonly command?: number;
  readonly differences: readonly Difference[];
}

/**
 * A table, topic, stub or field that the checker normalizes or ignores based on evidence. If `field` is null, all
 * fields are affected.
 */
export interface IgnoredItem {
  readonly sink: Sink;
  readonly field: string | null;
  /**
   * `id`, `sequence` and `time` values are normalized, and the others are ignored. `varies` means that the baseline
   * runs disagree on the value.
   */
  readonly why:
    | 'id'
    | 'sequence'
    | 'time'
    | 'varies'
    | 'offset'
    | 'bookkeeping'
    | 'cleanup'
    | 'transport'
    | 'retries'
    | 'tooling'
    | 'background'
    | 'startup'
    | 'login'
    | 'read'
    | 'ignored';
}
