import type { Instant } from '../../../common/base/time.js';
import type { DatabaseState } from '../pglite/database-state.js';
import type { SessionCall } from '../session-call.js';
import type { LockRequest } from './lock-request.js';
import type { OpenTransaction } from './open-transaction.js';
import type { StartedQuery } from './query-snapshots.js';
import type { SequenceState } from './sequences.js';
import { SessionSettings } from './session-settings.js';
import type { TableFacts } from './table-facts.js';
import type { AdvisoryLock, TableLock } from './transaction-image.js';

/** A transaction after PREPARE TRANSACTION: it keeps its rows and locks but no longer occupies the backend. */
export interface PreparedTransaction {
  readonly gid: string;
  /** The ids of the transaction and its subtransactions are in [firstXid, endXid). */
  readonly firstXid: number;
  readonly endXid: number;
}

export interface SessionState {
  readonly id: number;
  readonly name: string;
  readonly database: string;
  readonly isDriver: boolean;
  readonly settings: SessionSettings;
  transaction: OpenTransaction | null;
  /** Holds the rows and locks of its parked transaction, or those of a blocked autocommit statement. */
  prepared: PreparedTransaction | null;
  blocked: BlockedStatement | null;
  /** Keeps {@link BlockedStatement.order} during a retry, while `blocked` is null. Otherwise null. */
  retryOrder: number | null;
}

export function newSessionState(
  id: number,
  name: string,
  database: string,
  { definition, setsUserSettings }: Pick<DatabaseState, 'definition' | 'setsUserSettings'>,
  isDriver: boolean,
): SessionState {
  const settings = new SessionSettings();
  if (setsUserSettings) settings.recordNames(definition);
  return { id, name, database, isDriver, settings, transaction: null, prepared: null, blocked: null, retryOrder: null };
}

/** A statement that was canceled at a lock and waits for its retry. */
export interface BlockedStatement {
  readonly call: SessionCall;
  /** Orders statements by when they first blocked. */
  readonly order: number;
  /** Orders the queue for a row or an advisory lock. An earlier wait for another lock does not count. */
  readonly queueOrder: number;
  /** When the session sent the statement. */
  readonly clock: Instant;
  /** Null if the statement waits for a table lock before it starts. */
  readonly work: PartialWork | null;
  /** The sequences that the statement used, with their state before its first attempt to use them. */
  readonly sequencesBefore: readonly SequenceState[];
  readonly watched: readonly WatchedRows[];
  /** Whether it waits in a block with an EXCEPTION clause. */
  readonly mayCatch: boolean;
  /** Null if the statement joins no queue and only waits for a transaction to end. */
  request: LockRequest | null;
  /** The sessions that directly block the statement. */
  waitsFor: readonly SessionState[];
  /** Set when a blocking session may have released the lock. */
  shouldRetry: boolean;
}

/** What a statement did before its wait. */
export interface PartialWork {
  readonly queries: readonly StartedQuery[];
  readonly tableLocks: readonly TableLock[];
  readonly advisory: readonly AdvisoryLock[];
  /** The state, at the wait, of the sequences that it used. */
  readonly sequences: readonly SequenceState[];
  /** Whether it has a transaction id, or locks that block ordinary statements. */
  readonly blocksOthers: boolean;
  /** Whether an EXCEPTION clause rolled back one of its writes. */
  readonly caughtError: boolean;
}

/** The rows of a table, as text, that a blocked statement may have conflicted with. */
export interface WatchedRows {
  readonly table: TableFacts;
  readonly rows: readonly string[];
}
