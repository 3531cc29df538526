/** Trace events about Kafka's transactions. */

export type TransactionOutcome = 'committed' | 'aborted';

/**
 * A transactional producer's state, as in the Java client. After a call times out, the producer remains in that call's
 * state.
 */
export type ProducerState =
  | 'uninitialized'
  | 'initializing'
  | 'ready'
  | 'in-transaction'
  | 'committing'
  | 'aborting'
  | 'abortable-error'
  | 'fatal-error';

/** A producer began a transaction. The broker learns of it only with the first record or offset. */
export interface TransactionBegan {
  readonly kind: 'transaction-began';
  readonly actor: string;
  readonly transactionalId: string;
}

/** The coordinator's state of a `transactional.id` has changed. */
export interface TransactionChanged {
  readonly kind: 'transaction-changed';
  readonly transactionalId: string;
  /** The producer id and epoch that were assigned to the producer, or with which it wrote the transaction. */
  readonly producerId: number;
  readonly epoch: number;
  /** The participant that last initialized the id; null if its client id matches no participant. */
  readonly process: string | null;
  /** `ready`: a producer has initialized the id, which fences its earlier producers. */
  readonly state: 'ready' | 'open' | TransactionOutcome;
  /** For `ready`: the participant whose producer had the id before, and is now fenced. It may be `process` itself. */
  readonly previous?: string;
  /** Why the coordinator aborted the transaction itself. */
  readonly cause?: 'timeout' | 'fenced';
}

/** A transaction marker ends a transaction in one partition. It takes an offset, but no consumer receives it. */
export interface MarkerAppended {
  readonly kind: 'marker-appended';
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly transactionalId: string;
  readonly outcome: TransactionOutcome;
}

/** An offset was sent to an open transaction. It becomes the group's offset only if that transaction commits. */
export interface OffsetPending {
  readonly kind: 'offset-pending';
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly transactionalId: string;
  readonly process: string | null;
}

/** Whether `later` overwrites `earlier`. A transaction keeps only the last offset sent for each partition. */
export function replaces(later: OffsetPending, earlier: OffsetPending): boolean {
  return (['transactionalId', 'group', 'topic', 'partition'] as const).every((key) => later[key] === earlier[key]);
}
