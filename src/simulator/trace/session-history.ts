import type { RowChange } from '../../common/model/sql.ts';
import type { TraceEvent } from './event.ts';

/** The history repeats a transaction's rows for each statement. Capping them keeps its growth linear. */
export const maxUncommittedRows = 50;

/** The database session data that the diagram needs in addition to the trace. */
export interface SessionHistory {
  /** The database and session of each SQL operation, by operation id. */
  readonly targets: ReadonlyMap<number, { readonly database: string; readonly session: string }>;
  /** For each step, the ids of the operations that its faults can hit, including those sent after a wait. */
  readonly operationsByStep: readonly ReadonlySet<number>[];
  /** The transactions that changed between the previous event and this one. */
  readonly transactions: ReadonlyMap<TraceEvent, readonly TransactionChange[]>;
}

export interface TransactionChange {
  readonly database: string;
  readonly owner: string;
  readonly session: string;
  /** The uncommitted rows; null once the transaction ends. */
  readonly rows: readonly RowChange[] | null;
  readonly sessionEnded: boolean;
}

export interface OpenTransaction {
  readonly database: string;
  readonly session: string;
  readonly changes: readonly RowChange[];
}

/** The transactions that hold uncommitted rows after `events`, which start at the beginning of the trace. */
export function findUncommitted(history: SessionHistory | undefined, events: readonly TraceEvent[]): OpenTransaction[] {
  const latest = new Map<string, TransactionChange>();
  for (const event of events)
    for (const change of history?.transactions.get(event) ?? []) latest.set(change.session, change);
  return [...latest.values()].flatMap(({ database, session, rows }) =>
    rows?.length ? { database, session, changes: rows } : [],
  );
}
