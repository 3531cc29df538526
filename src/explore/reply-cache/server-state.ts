// A model of PostgreSQL's state: the committed rows, plus the statements of each open transaction in place of its locks
// and writes. Above READ COMMITTED, it adds each snapshot and PostgreSQL's record of the conflicts. What it cannot
// describe is identified by a history (see history.ts). The cache assumes that states with the same key give the same
// reply to every query.

import type { Instant } from '../../common/base/time.ts';
import type { RowChange, SqlValue } from '../../common/model/sql.ts';
import type {
  SavedState,
  SessionFacts,
  SessionResult,
  SessionScope,
  TableRows,
  UnsupportedError,
  UnsupportedKey,
} from '../../servers/postgres/database.ts';
import type { ChannelNotification } from '../../servers/postgres/notifications.ts';

/** Facts about all SQL of a scenario that turn off a shortcut of the cache. */
export interface SqlTraits {
  /** Whether SQL may read what every session has: its sequence values, its pid, its row in a view. */
  readonly observesSessions: boolean;
  /** Whether SQL may lock a whole table, and so wait for a transaction that has only read it. */
  readonly locksTables: boolean;
  /** Whether SQL may subscribe to a channel. Otherwise, a notification has no effect. */
  readonly listens?: boolean;
  /** Whether SQL may generate UUIDs or seeded random numbers, which come from a counter. */
  readonly generatesValues?: boolean;
  /**
   * Whether a statement may wait for two transactions at one row, as with shared row locks. PostgreSQL then waits for the
   * older one first.
   */
  readonly sharesRows?: boolean;
  /** Whether the committed rows and the clock determine the result of each invariant query. */
  readonly checksOnlyRows?: boolean;
  /** Whether SQL may read transaction ids. With `history`, it may also read the status of one, or a row's `xmin`. */
  readonly transactionIds?: 'values' | 'history';
}

export interface CachedReply {
  /** See {@link fingerprintReply}. */
  readonly fingerprint: string;
  /** The id of the next state. */
  readonly to: number;
  /** The waiting statements that it resumes, in order. `fingerprint` covers the statement and its reply. */
  readonly resumed: readonly { readonly session: string; readonly fingerprint: string }[];
  readonly deliversNotifications: boolean;
}

/** A query whose reply is not cached for the given server state. */
export interface PendingQuery {
  readonly serverStateId: number;
  readonly query: Query;
}

/** A session's timestamps, which cannot be derived from its replies. */
export interface SessionTimes {
  /** The transaction start time, which `now()` returns; null outside a transaction. */
  readonly beganAt: Instant | null;
  /** When the session last became idle or blocked; null unless a timeout may be running. */
  readonly activeAt: Instant | null;
  readonly usesTimeouts: boolean;
}

/** The search's view of the reply cache. States are given by id. */
export interface StateTracker {
  readonly state: number;
  /** The open sessions. `inTransaction` ignores a transaction that holds no locks or writes. */
  readonly openSessions: readonly {
    readonly key: string;
    readonly inTransaction: boolean;
    readonly times: SessionTimes;
    /** The deferred statements that set the transaction's modes. */
    readonly modes: readonly string[];
    readonly isListening?: boolean;
  }[];
  /** The queries since the last call; null turns the transition cache off. */
  takeQueries(): readonly Query[] | null;
  /** The cached reply, or why the query is unsupported; null on a miss. */
  cachedReply(state: number, query: Query): CachedReply | UnsupportedKey | null;
  /** Runs each query in its state and caches the reply. */
  loadReplies(pending: readonly PendingQuery[]): Promise<void>;
  /** Call this before the first query. */
  setSqlTraits(traits: SqlTraits): void;
  /** Freezes the SQL clock at its initial value. Call this only if no statement reads it. */
  stopClock(): void;
  /** Declares, before the first query, that no database affects the replies of another. */
  separateDatabases(): void;
  /** An id that is equal for states with the same committed rows. */
  rowsIdOf(state: number): number;
}

/** The start of a transaction that holds nothing yet: its BEGIN, and any SET TRANSACTION. */
export interface DeferredBegin {
  readonly at: Instant;
  readonly statements: readonly string[];
}

/** What a session has outside its transaction. */
export interface SessionState {
  /**
   * Set if the model cannot describe it. `wait` is the progress of a statement between two waits. `session` is a
   * cursor, a prepared statement, a setting, or a session lock that no lone call has taken.
   */
  readonly hidden: 'wait' | 'session' | null;
  /** The calls that have taken or released a session lock, with their replies, since it last had no lock. */
  readonly lockCalls: readonly string[];
  /** The sorted names of the custom settings that it has defined with SET LOCAL. */
  readonly settings: readonly string[];
  /** The sorted channels that it listens on. */
  readonly channels: readonly string[];
  /** The transactions that may have notified it during its own transaction. PostgreSQL holds those notifications back. */
  readonly notifiers: readonly string[];
}

/** What PostgreSQL reports about a session after a query. */
export interface SessionReport
  extends Pick<SessionState, 'hidden'>,
    Pick<SessionFacts, 'holdsLocks' | 'keepsSnapshot' | 'channels'> {
  readonly session: string;
}

/** The SERIALIZABLE transactions that PostgreSQL tracks. See `Inspection.serializable`; sessions are given by key. */
export interface Conflicts {
  /** A committed transaction is described by its statements, which determine its predicate locks. Null if unknown. */
  readonly transactions: readonly ({ readonly session: string } | { readonly committed: string } | null)[];
  readonly description: string;
}

export interface ConflictReport extends Omit<Conflicts, 'transactions'> {
  /** `earlierIndex` is the place of the transaction before the query; -1 if it is new. */
  readonly transactions: readonly { readonly earlierIndex: number; readonly session: string | null }[];
}

/** The view of a REPEATABLE READ or SERIALIZABLE transaction. */
interface Snapshot {
  /** The committed rows at its first statement. */
  readonly rowsId: number;
  /** The changes of each commit since then, in order. */
  readonly commits: readonly string[];
  /** False until a statement has certainly taken the snapshot. LOCK TABLE, for example, does not. */
  readonly isTaken: boolean;
}

export interface History {
  /** The last state that the model describes. */
  readonly start: ServerState;
  readonly events: readonly Query[];
}

/** A call on a session: a statement, an injected error or a timeout (with the code in `text`), or a disconnect. */
export interface Query {
  /** A key from `sessionKey`, not a session name. */
  readonly session: string;
  readonly database: string;
  readonly scope?: SessionScope | 'driver';
  readonly kind: 'execute' | 'raise' | 'cancel' | 'close';
  readonly text: string;
  readonly parameters: readonly SqlValue[];
  /** To be sent before this query. */
  readonly begin: DeferredBegin | null;
  readonly clock: Instant;
}

/** The reply to a query, with resumed sessions given by key. */
export interface Reply extends Omit<SessionResult, 'resumed'> {
  readonly resumed: readonly (Omit<SessionResult, 'resumed'> & {
    readonly session: string;
    readonly database: string;
  })[];
}

export interface QueryResult {
  readonly reply: Reply;
  /** The notifications that arrived, with the key of each listener. */
  readonly deliveries: readonly (ChannelNotification & { readonly session: string })[];
  readonly mayNotify: boolean;
  /** The transaction had no locks or writes and was rolled back. The session's next statement begins it again. */
  readonly holdsNothing: boolean;
  /**
   * The uncommitted changes of the query's session, and then of each resumed session. Left empty where they follow from
   * the statement and its reply.
   */
  readonly uncommitted: readonly (readonly RowChange[])[];
  /** Whether it may have advanced a counter, such as a sequence. */
  readonly usesCounter: boolean;
  /** The JSON of all sequences afterwards; null if they were not read. */
  readonly sequences: string | null;
  /** The number of transaction ids that it used up; 0 if no SQL reads them. */
  readonly usedIds: number;
  /** The custom settings that it may have defined for its transaction. */
  readonly localSettings: readonly string[];
  /** The query's session unless it was closed, and each session that was waiting. */
  readonly sessions: readonly SessionReport[];
  readonly conflicts: ConflictReport | null;
}

/** A restorable state, saved when no transaction was open. */
interface Baseline {
  readonly saved: SavedState;
  /** The queries to replay after a restore, in order. */
  readonly queriesSince: readonly Query[];
  /** The queries in `queriesSince` that waited, or that ran while another one was waiting. */
  readonly contendedQueries: readonly Query[];
}

/** `text` is the JSON of a statement and its reply. */
interface ExecutedStatement {
  readonly text: string;
  /** The names (not keys) of the blocking sessions. */
  readonly blockedBy: readonly string[];
}

/** A transaction that may hold locks or writes. */
export interface OpenTransaction {
  readonly session: string;
  readonly database: string;
  readonly statements: readonly ExecutedStatement[];
  readonly firstQuery: Query;
  /** The transaction ids that were assigned during its statements; empty if no SQL reads them. */
  readonly ids: readonly number[];
  readonly hasSavepoint: boolean;
  readonly mayNotify: boolean;
  /** Null at READ COMMITTED. */
  readonly snapshot: Snapshot | null;
  /** Whether it can only end. It then holds nothing, and `statements` is empty. */
  readonly isAborted: boolean;
  /** The query of the last statement, while it waits for a lock. */
  readonly blockedQuery?: Query;
  /** The committed rows when that statement began. */
  readonly rowsBeforeWait?: CommittedRows;
}

/** Committed rows as sorted JSON strings, by `database.table`. */
export type CommittedRows = ReadonlyMap<string, readonly string[]>;

/** Everything about the server that a later query can observe. */
export interface ServerState {
  readonly id: number;
  /** Equal for states with the same committed rows. */
  readonly rowsId: number;
  readonly baseline: Baseline;
  readonly rows: CommittedRows;
  /** The open transactions. If their order can affect a reply, it is that of their first lock or write, and of their ids. */
  readonly open: readonly OpenTransaction[];
  /** The keys of blocked sessions, in the order they blocked and will resume. */
  readonly waiting: readonly string[];
  /** By session key. Sessions without state are left out. */
  readonly sessions: ReadonlyMap<string, SessionState>;
  readonly conflicts: Conflicts | null;
  /** Null if the other fields describe the state. */
  readonly history: History | null;
  /** The JSON of all sequences when they were last read, followed by the statements that may have advanced one since. */
  readonly counters: string;
  /** 0 if no SQL reads transaction ids. */
  readonly nextTransactionId: number;
  /**
   * Every query of a transaction with an id, in order; null unless SQL reads the history of transactions. A restore
   * loses that history, so such a state is always reached from the initial one.
   */
  readonly writeLog: readonly string[] | null;
  /** The cache entries of this state, by query. */
  readonly replies: Map<string, CacheEntry>;
  /** Cached table contents, by database. */
  readonly tables: Map<string, readonly TableRows[]>;
}

export type CacheEntry =
  | {
      readonly reply: Reply;
      readonly deliveries: QueryResult['deliveries'];
      readonly to: ServerState;
      /** Whether the session's transaction still holds no locks or writes. */
      readonly holdsNothing: boolean;
    }
  | { readonly unsupported: UnsupportedError };

/** A state before it is interned. */
export type NewState = Omit<ServerState, 'id' | 'rowsId' | 'replies' | 'tables'>;

/** A successful reply without rows or changes. */
export function emptyReply(tag: string): SessionResult & { readonly resumed: readonly [] } {
  const answer = { kind: 'done', result: { tag, columns: [], rows: [] } } as const;
  return { answer, changes: [], transaction: 'none', resumed: [] };
}

export function isListening({ sessions }: NewState, session: string): boolean {
  return (sessions.get(session)?.channels.length ?? 0) > 0;
}
