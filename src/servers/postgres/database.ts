// The database interfaces that the simulator uses. Two engines implement them: `pglite/` (in process) and `server/` (a
// real PostgreSQL).

import type { Instant } from '../../common/base/time.ts';
import type { Row, RowChange, SqlFailure, SqlResult, SqlValue } from '../../common/model/sql.ts';
import type { ChannelNotification } from './notifications.ts';

/** The reply to a statement, or the notice that it is blocked. */
export type Answer =
  | { readonly kind: 'done'; readonly result: SqlResult }
  | { readonly kind: 'error'; readonly failure: SqlFailure }
  /**
   * The statement waits for other sessions. `by` names the sessions that block it directly, oldest first. Until
   * another session's call resumes the statement, its session accepts only `cancel` and `close`. `lockTimeout` is the
   * one that applies to this wait, in milliseconds, if any.
   */
  | { readonly kind: 'blocked'; readonly by: readonly string[]; readonly lockTimeout?: number };

/**
 * A statement that was blocked and has now finished, or waits for another lock. PostgreSQL restarts `lock_timeout` for
 * each lock, so a new wait is reported if it has that timeout, or the previous one had.
 */
export interface ResumedStatement {
  /** The same object that executed the statement, so callers can compare by identity. */
  readonly session: Session;
  readonly answer: Answer;
  /** The changes that it committed, in write order. Only a COMMIT or a statement outside a transaction has any. */
  readonly changes: readonly RowChange[];
  readonly transaction: SessionResult['transaction'];
}

export interface SessionResult {
  readonly answer: Answer;
  /** The changes that this call committed, in write order; empty while a transaction stays open. */
  readonly changes: readonly RowChange[];
  /**
   * The session's transaction status after this call. A blocked statement reports the status from before it was sent,
   * so one that waits outside a transaction reports `none`.
   */
  readonly transaction: 'none' | 'open' | 'aborted';
  /**
   * Statements of other sessions that this call unblocked, directly or indirectly, in the order they finished. If
   * PostgreSQL does not determine that order, they come in the order they blocked.
   */
  readonly resumed: readonly ResumedStatement[];
}

/**
 * Thrown when the engine cannot reproduce PostgreSQL's behavior for a request, rather than returning a wrong result.
 */
export class UnsupportedError extends Error {
  readonly reason:
    | 'setting'
    /** Every backend of the embedded PostgreSQL belongs to a session that needs it. */
    | 'too-many'
    /** Dynamic SQL names a schema that has another name here. */
    | 'renamed-schema'
    /** A driver or a function ran SQL that neither engine runs. Details: the SQL words and an `UnsupportedSqlCode`. */
    | 'refused-sql'
    /** A table cannot be read because a session holds an ACCESS EXCLUSIVE lock on it. */
    | 'locked-table'
    /** The engine cannot determine which of a waiting statement's timers expires first. */
    | 'timeout-order'
    /** Only the embedded engine can reproduce this timeout. */
    | 'server-timeout'
    /** A real server does not support `save`, `restore` and `inspect`. */
    | 'saved-state';
  /**
   * The rejected session, followed by a detail that depends on the reason: the changed setting,
   * the offending SQL words or the schema. For `locked-table`, the lock holders.
   */
  readonly sessions: readonly string[];
  override readonly name = 'UnsupportedError';

  constructor(reason: UnsupportedError['reason'], sessions: readonly string[]) {
    super(`${reason}: ${sessions.join(', ')}`);
    this.reason = reason;
    this.sessions = sessions;
  }

  get key(): UnsupportedKey {
    return `[${JSON.stringify(this.reason)},${JSON.stringify(this.sessions)}]`;
  }

  static fromKey(key: UnsupportedKey): UnsupportedError {
    const [reason, sessions] = JSON.parse(key);
    return new UnsupportedError(reason, sessions);
  }
}

/** An {@link UnsupportedError} as a JSON array. A search caches and counts these errors in this form. */
export type UnsupportedKey = `[${string}]`;

/**
 * A limit was exceeded. After a time or memory limit, every call fails with the same error until the next reset. After
 * an `answer-` limit only that call fails, although its statement has run. `loop-lines` comes from a program's code.
 */
export class LimitExceeded extends Error {
  readonly limit: 'statement-time' | 'scenario-time' | 'memory' | 'answer-rows' | 'answer-bytes' | 'loop-lines';
  readonly value: number;
  readonly unit: 'ms' | 'bytes' | 'rows' | 'lines';
  override readonly name = 'LimitExceeded';

  constructor(
    limit: 'statement-time' | 'scenario-time' | 'memory' | 'answer-rows' | 'answer-bytes' | 'loop-lines',
    value: number,
    unit: 'ms' | 'bytes' | 'rows' | 'lines',
  ) {
    super(`${limit}: more than ${value} ${unit}`);
    this.limit = limit;
    this.value = value;
    this.unit = unit;
  }
}

/** PostgreSQL stopped replying or sent an unexpected reply. Its state is unreliable until the next reset. */
export class EngineBroken extends Error {
  override readonly name = 'EngineBroken';
  /** The statement that the embedded engine was running, if any. */
  statement: string | null = null;
}

/**
 * A connection to one database. It behaves as in PostgreSQL: an error aborts an open transaction, later statements fail
 * with 25P02, and COMMIT then returns the tag ROLLBACK. The session that completes a deadlock cycle gets 40P01, unless
 * a timeout would end the cycle first. Every method may throw {@link UnsupportedError}, {@link LimitExceeded} or
 * {@link EngineBroken}.
 */
export interface Session {
  readonly name: string;
  /**
   * The notifications that have arrived, until the caller removes them. One arrives before the call that commits it
   * returns, or else when this session's own statement and transaction have ended.
   */
  readonly notifications: ChannelNotification[];
  begin(): Promise<SessionResult>;
  /** Executes one statement. `parameters` are bound to `$1`, `$2`, ... as text. */
  execute(statement: string, parameters?: readonly SqlValue[]): Promise<SessionResult>;
  commit(): Promise<SessionResult>;
  rollback(): Promise<SessionResult>;
  /** Raises SQLSTATE `code` inside PostgreSQL, which aborts an open transaction. */
  raise(code: string): Promise<SessionResult>;
  /**
   * Fails the blocked statement with this error, as a PostgreSQL timeout would. Returns that statement and the ones
   * that it unblocked. A statement that catches the error goes on.
   */
  cancel(code: string, message: string): Promise<readonly ResumedStatement[]>;
  /** The changes of this session's open transaction, which other sessions cannot see yet. */
  uncommitted(): Promise<readonly RowChange[]>;
  /**
   * Closes the connection, even in mid-statement, and waits for the rollback. Returns the statements that this
   * unblocked.
   */
  close(): Promise<readonly ResumedStatement[]>;
}

/**
 * A session for an external handler's database driver. Results have `typedColumns` and PostgreSQL's real ids, and
 * errors have `fields`. Its SQL cannot be checked at load time, so it is checked here; a rejected statement does not
 * affect the transaction.
 */
export interface DriverSession extends Session {
  /**
   * `parameterTypes` are OIDs; PostgreSQL infers any that is 0 or missing. `binaryColumns` is either empty or has one
   * flag per column. Flagged columns are returned in binary format, hex-encoded in `rawRows ?? rows`.
   */
  execute(
    statement: string,
    parameters?: readonly SqlValue[],
    parameterTypes?: readonly number[],
    binaryColumns?: readonly boolean[],
  ): Promise<SessionResult>;
  /** Parses a statement without running it. Like `execute`, it may abort the transaction or wait for a table lock. */
  describe(statement: string, parameterTypes?: readonly number[]): Promise<SessionResult>;
  /** Converts a value from PostgreSQL's binary format. A failed conversion does not abort the transaction. */
  toText(type: number, value: Uint8Array): Promise<ConversionResult<string>>;
  toBinary(type: number, value: string): Promise<ConversionResult<Uint8Array>>;
}

export type ConversionResult<Value> =
  { readonly kind: 'done'; readonly value: Value } | { readonly kind: 'error'; readonly failure: SqlFailure };

export interface TableRows {
  readonly table: string;
  readonly columns: readonly string[];
  /** Sorted by value, column by column, or by their text if a column type has no ordering. */
  readonly rows: readonly Row[];
}

export interface InitialTable extends TableRows {
  /** The type OID of each column; for a domain, that of its base type; 0 for other user-defined types. */
  readonly types: readonly number[];
}

/** How PostgreSQL parses a statement. Types are names that a cast accepts. */
export type Description =
  | {
      readonly kind: 'done';
      readonly parameterTypes: readonly string[];
      readonly columns: readonly { readonly name: string; readonly type: string }[];
    }
  | { readonly kind: 'error'; readonly failure: SqlFailure }
  /** The statement refers to a locked table by its qualified name. */
  | { readonly kind: 'locked' };

/** Parses a statement outside all sessions, without running it or waiting for them. The result is cached. */
export type Describer = (statement: string) => Promise<Description>;

export type SessionScope = 'own-database' | 'all-databases';

/** A scenario's database, implemented as a set of schemas. Its sessions own nothing and cannot access other databases. */
export interface Database {
  readonly name: string;
  /** The result of {@link tables} right after the definition ran, with the column types. */
  readonly initial: readonly InitialTable[];
  readonly describe: Describer;
  /** With the scope `all-databases`, the session can also read `database.table` in any other database, and no policy hides a row. */
  session(name: string, scope?: SessionScope): Session;
  driverSession(name: string): DriverSession;
  /** The committed rows of all tables, as a new session sees them. Tables come in creation order. */
  tables(): Promise<readonly TableRows[]>;
}

/**
 * A hot standby: a read-only database that replays the commits of its primary and may lag behind it. Sessions read the
 * position with `pg_last_wal_replay_lsn()` on the replica and `pg_current_wal_lsn()` on the primary. Positions count
 * commits; the definition is commit 1.
 */
export interface Replica extends Database {
  /** Replays the primary's next `count` commits, one transaction each. Returns the changes of each commit. */
  replay(count: number): Promise<readonly (readonly RowChange[])[]>;
}

/** A restorable copy of the rows and sequences of all databases, with the id numbering at that time. */
export interface SavedState {
  /** A version number for each database's rows, so that `restore` can skip unchanged databases. */
  readonly versions?: Readonly<Record<string, number>>;
  readonly tables: readonly { readonly database: string; readonly table: string; readonly rows: readonly string[] }[];
  readonly sequences: readonly { readonly name: string; readonly lastValue: string; readonly called: boolean }[];
  /** The stable numbers assigned to transaction ids and OIDs so far. */
  readonly numbers: { readonly [kind: string]: readonly (readonly [id: string, number: string])[] };
  /** Present if transaction ids are relocated. */
  readonly nextTransactionId?: number;
}

/** What a session has in the server, beyond the rows that it changed. */
export interface SessionFacts {
  /** Whether it has a transaction id, an advisory lock, or a table lock that can block a read or a write. */
  readonly holdsLocks: boolean;
  /** Whether it is in a REPEATABLE READ or SERIALIZABLE transaction that can go on. */
  readonly keepsSnapshot: boolean;
  /** Whether its blocked statement has been woken up, and waits once more. */
  readonly hasWaitedAgain: boolean;
  /**
   * False only if the caller asked for it, and the session has no transaction, lock, cursor, prepared statement or
   * changed setting.
   */
  readonly mayHaveSessionState: boolean;
  /** The sorted channels that it listens on. Absent if it has never listened, or is busy and cannot be asked. */
  readonly channels?: readonly string[] | undefined;
}

/** `Named` is how a session is referred to: by its object, or by its id between threads. */
export interface Inspection<Named = Session> {
  /** In the order of the request. */
  readonly sessions: readonly SessionFacts[];
  /** PostgreSQL's record of the SERIALIZABLE transactions that can still affect one another; null if there are none. */
  readonly serializable: {
    /** `id` is equal for the same transaction in two reads. `session` is null once the transaction has committed. */
    readonly transactions: readonly { readonly id: string; readonly session: Named | null }[];
    /** Their conflicts and their order. It refers to the list by index, and has no real id. */
    readonly description: string;
  } | null;
  /** Present if transaction ids are relocated. */
  readonly nextTransactionId?: number;
}

export interface InspectedSession<Named = Session> {
  readonly session: Named;
  /** Whether to run the query behind {@link SessionFacts.mayHaveSessionState}. */
  readonly asksForState: boolean;
}

/** A PostgreSQL server that serves many scenarios, one after another. */
export interface DatabaseServer {
  /**
   * `isOnly` promises that no other database or replica follows before the next reset. The schemas then keep their
   * names, except on a user's server.
   * @throws DefinitionFailed if the definition is rejected. The partly created database stays until the next reset.
   */
  createDatabase(name: string, definition: string, isOnly?: boolean): Promise<Database>;
  /** Creates a replica of the database `primary`. Call it before any session writes to the primary. */
  createReplica(name: string, primary: string): Promise<Replica>;
  /** Sets the time of the next statements. As in PostgreSQL, `now()` stays the time of the transaction's start. */
  setClock(now: Instant): void;
  /**
   * Says whether the next statements may wait for a lock, which is the default. If not, the embedded engine saves the
   * cost of preparing for it, and a wait is an {@link EngineBroken}.
   */
  allowWaits?(isAllowed: boolean): void;
  /**
   * Until the next reset, makes transaction ids repeat after {@link restore}, in replies and in parameters. They are
   * then not renumbered. Call it before the first database is created. Embedded engine only.
   */
  relocateTransactionIds?(): void;
  /** Takes no snapshot, and changes no session. */
  inspect(sessions: readonly InspectedSession[]): Promise<Inspection>;
  /** Transactions may be open, unless one has restarted a sequence. Embedded engine only. */
  readSequences?(): Promise<SavedState['sequences']>;
  save(): Promise<SavedState>;
  /** Rolls back every open transaction, clears all session state, and restores a state from {@link save}. */
  restore(state: SavedState): Promise<void>;
  /** Stops even a running statement. Every call then fails with `reason` until the next reset. Embedded engine only. */
  abort?(reason: LimitExceeded): void;
  /** Checks the memory limit between queries. @throws LimitExceeded */
  checkMemory?(): void;
  /** Raises the memory limit by `limits.explore.spareBytes`, or restores it. Embedded engine only. */
  allowSpareMemory?(isAllowed: boolean): void;
  /** Replaces the default of the scenario's time limit, but not a limit that the user set. Embedded engine only. */
  setDefaultScenarioLimit?(milliseconds: number): void;
  /** Closes every session and drops every database. */
  reset(): Promise<void>;
  close(): Promise<void>;
}
