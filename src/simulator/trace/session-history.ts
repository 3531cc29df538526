import type { RowChange } from '../../common/model/sql.js';
import type { TraceEvent } from './event.js';

/** Each statement repeats its transaction's rows. Keeping only the first ones makes the history grow linearly. */
export const maxUncommittedRows = 50;

/** What a picture needs to know about database sessions, in addition to the trace. */
export interface SessionHistory {
  /** Where each SQL operation went, by operation id. */
  readonly targets: ReadonlyMap<number, { readonly database: string; readonly session: string }>;
  /** For each step, the ids of the operations that its faults can hit, also those sent after a wait. */
  readonly operationsByStep: readonly ReadonlySet<number>[];
  /** The transactions that changed between the previous event and this one. */
  readonly transactions: ReadonlyMap<TraceEvent, readonly TransactionChange[]>;
}

export interface TransactionChange {
  readonly database: string;
  readonly owner: string;
  readonly session: string;
  /** Null once the transaction has ended. */
  readonly rows: readonly RowChange[] | null;
  readonly sessionEnded: boolean;
}
