// A model of PostgreSQL's state: the committed rows, plus the statements of each open transaction in place of its locks
// and writes. The cache assumes that states with the same key give the same reply to every query.

import type { Instant } from '../../../common/base/time.js';
import type { RowChange, SqlValue } from '../../../common/model/sql.js';
import type { EngineRefusal, SavedState, SessionResult, TableRows } from '../../../servers/postgres/database.js';

export interface CachedReply {
  /** See {@link fingerprintReply}. */
  readonly fingerprint: string;
  /** The id of the next state. */
  readonly to: number;
  readonly unblocksOthers: boolean;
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
  }[];
  /** The queries since the last call; null if a reply depended on other sessions' deferred BEGINs. */
  takeQueries(): readonly Query[] | null;
  /** The cached reply or refusal; null on a miss. */
  cachedReply(state: number, query: Query): CachedReply | EngineRefusal['reason'] | null;
  /** Runs each query in its state and caches the reply. */
  loadReplies(pending: readonly PendingQuery[]): Promise<void>;
  /** Freezes the SQL clock at its initial value. Call this only if no statement reads it. */
  stopClock(): void;
  /** Declares, before the first query, that no database affects the replies of another. */
  separateDatabases(): void;
  /** An id that is equal for states with the same committed rows. */
  rowsIdOf(state: number): number;
}

/** A call on a session: a statement, an injected error or a timeout (with the code in `text`), or a disconnect. */
export interface Query {
  /** A key from `sessionKey`, not a session name. */
  readonly session: string;
  readonly database: string;
  readonly kind: 'execute' | 'raise' | 'cancel' | 'close';
  readonly text: string;
  readonly parameters: readonly SqlValue[];
  /** The time of the deferred BEGIN to send before this query, if any. */
  readonly beginAt: Instant | null;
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
  /** The transaction had no locks or writes and was rolled back. The session's next statement begins it again. */
  readonly holdsNothing: boolean;
  /**
   * The uncommitted changes of the query's session, and then of each resumed session. Left empty where they follow from
   * the statement and its reply.
   */
  readonly uncommitted: readonly (readonly RowChange[])[];
}

/** A restorable state, saved when no transaction was open. */
interface Baseline {
  readonly saved: SavedState;
  /** The queries to replay after a restore, in order. */
  readonly since: readonly Query[];
}

/** `text` is the JSON of a statement and its reply, or the marker `aborted`. */
export interface ExecutedStatement {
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
  /** The query of the last statement, while it waits for a lock. */
  readonly blockedQuery?: Query;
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
  /** The open transactions, ordered by their first lock or write, and therefore by transaction id. */
  readonly open: readonly OpenTransaction[];
  /** The keys of blocked sessions, in the order they blocked and will resume. */
  readonly waiting: readonly string[];
  /** Statements that outlast their transaction, such as SET, by session key. */
  readonly sessionStatements: ReadonlyMap<string, readonly string[]>;
  /** Statements since the baseline that may have advanced a counter, such as a sequence, in order. */
  readonly counterUses: readonly string[];
  /** The cache entries of this state, by query. */
  readonly replies: Map<string, CacheEntry>;
  /** Cached table contents, by database. */
  readonly tables: Map<string, readonly TableRows[]>;
}

export type CacheEntry =
  | {
      readonly reply: Reply;
      readonly to: ServerState;
      /** Whether the session's transaction still holds no locks or writes. */
      readonly holdsNothing: boolean;
    }
  | { readonly refusal: EngineRefusal };

/** A state before it is interned. */
export type NewState = Omit<ServerState, 'id' | 'rowsId' | 'replies' | 'tables'>;

/** A successful reply without rows or changes. */
export function emptyReply(tag: string): SessionResult & { readonly resumed: readonly [] } {
  const answer = { kind: 'done', result: { tag, columns: [], rows: [] } } as const;
  return { answer, changes: [], transaction: 'none', resumed: [] };
}
