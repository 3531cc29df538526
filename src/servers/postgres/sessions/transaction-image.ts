import type { Row } from '../../../common/model/sql.js';
import type { LockStrength } from './row-locks.js';
import type { Setting } from './session-settings.js';
import type { TableFacts } from './table-facts.js';

/** A row lock that rewriting the transaction's changes would not restore. */
export interface RowLock {
  readonly table: TableFacts;
  /** The row's ctid at the time of parking, such as `(0,1)`. */
  readonly ctid: string;
  /** The row's key values; empty if the table has no key. */
  readonly key: Row;
  readonly strength: LockStrength;
  /** The transaction wrote the row itself, so the lock can be taken only after the changes are restored. */
  readonly isOwnRow: boolean;
  /**
   * The transaction updated the row while holding this lock. If the update changed the key, locking by `key` finds no
   * row. That is harmless, because such an update takes the strongest lock anyway.
   */
  readonly isKeptByUpdate: boolean;
}

export interface TableLock {
  /** Unqualified, so unique only within a database. */
  readonly table: string;
  /** `LOCKMODE`, from 1 (ACCESS SHARE) to 8 (ACCESS EXCLUSIVE). */
  readonly mode: number;
}

/** A transaction-level advisory lock. */
export interface AdvisoryLock {
  /** The arguments of `pg_advisory_xact_lock`, as SQL. */
  readonly key: string;
  /** `classid objid objsubid` from `pg_locks`, for comparison with a lock tag. */
  readonly name: string;
  /** `LOCKMODE`: 5 is shared, 7 is exclusive. */
  readonly mode: number;
}

/** The writes and row locks from one savepoint (or BEGIN) to the next. */
export interface SavepointLevel {
  /** Rows of `inbox_sim.capture`, oldest first. */
  readonly changes: readonly Row[];
  readonly locks: readonly RowLock[];
}

/** Everything needed to rebuild a parked transaction in a new one. */
export interface TransactionImage {
  /** One level for BEGIN and one for each savepoint. */
  readonly levels: readonly SavepointLevel[];
  readonly advisory: readonly AdvisoryLock[];
  /** Changed settings; they are restored as transaction-local. */
  readonly settings: readonly Setting[];
  /** The session's settings if the transaction commits; missing if it has not changed them. */
  readonly sessionSettings?: readonly Setting[];
  readonly readOnly: boolean;
  /** An error has aborted the transaction, or its part since the last savepoint. */
  readonly aborted: boolean;
}
