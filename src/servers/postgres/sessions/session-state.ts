import type { Instant } from '../../../common/base/time.js';
import type { DatabaseState } from '../pglite/database-state.js';
import type { SessionCall } from '../session-call.js';
import type { LockRequest } from './lock-request.js';
import type { OpenTransaction } from './open-transaction.js';
import type { SequenceState } from './sequences.js';
import { SessionSettings } from './session-settings.js';
import type { ReferencedRow, TargetRows } from './target-rows.js';
import type { BlockedForm } from './waiting-form.js';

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
  /** Holds the rows and locks of its parked transaction, or those of a blocked autocommit INSERT. */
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
  /** Orders the queue for a row or an advisory lock. An earlier wait for a table lock does not count. */
  readonly queueOrder: number;
  /** When the session sent the statement. */
  readonly clock: Instant;
  readonly form: BlockedForm;
  /** The sequences that the statement used, with their state before its first attempt to use them. */
  readonly sequencesBefore: readonly SequenceState[];
  /** See `RetryPlan.sequencesAfter`. */
  readonly sequencesAfter: readonly SequenceState[];
  /** Set if an UPDATE, DELETE or locking SELECT waits for a row. */
  readonly rows: TargetRows | null;
  /** Set if an INSERT waits in a foreign key check. */
  readonly parent: ReferencedRow | null;
  /** Null if the statement joins no queue and only waits for a transaction to end. */
  request: LockRequest | null;
  /** The sessions that directly block the statement. */
  waitsFor: readonly SessionState[];
  /** Set when a blocking session may have released the lock. */
  shouldRetry: boolean;
}
