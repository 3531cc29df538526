// A model of PostgreSQL's state: the committed rows, plus the statements of each open transaction in place of its locks
// and writes. The cache assumes that states with the same key give the same reply to every query.

import { compareStrings } from '../../../common/base/compare.js';
import type { Instant } from '../../../common/base/time.js';
import { parseRowCount, type Row, type RowChange, type SqlValue } from '../../../common/model/sql.js';
import type {
  Answer,
  EngineRefusal,
  SavedState,
  SessionResult,
  TableRows,
} from '../../../servers/postgres/database.js';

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

/** A restorable state, saved when no transaction was open. */
interface Baseline {
  readonly saved: SavedState;
  /** The queries to replay after a restore, in order. */
  readonly since: readonly Query[];
}

/** `text` is the JSON of a statement and its reply, or the marker `aborted` from {@link collapseIfAborted}. */
interface ExecutedStatement {
  readonly text: string;
  /** The names (not keys) of the blocking sessions. */
  readonly blockedBy: readonly string[];
}

/** A transaction that may hold locks or writes. */
interface OpenTransaction {
  readonly session: string;
  readonly database: string;
  readonly statements: readonly ExecutedStatement[];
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

/** A SELECT without row locks or side effects. */
const onlyReads =
  /^\s*select\b(?![\s\S]*\b(?:for\s+(?:no\s+key\s+|key\s+)?(?:update|share)|\w*xact\w*|txid\w*|nextval|setval|set_config|pg_notify)\b|[\s\S]*advisory)/i;
const leavesNoSessionState =
  /^\s*(?:begin|start|commit|end|rollback|abort|savepoint|release|insert|update|delete|select|with|values|merge|table|show|set\s+local)\b(?![\s\S]*(?:advisory|set_config|pg_notify))/i;
const mayUseCounter = /\b(?:insert|merge|nextval|setval|\w*uuid\w*)\b/i;

export function collectInitialRows(
  databases: readonly { name: string; initial: readonly TableRows[] }[],
): CommittedRows {
  return new Map(
    databases.flatMap(({ name, initial }) =>
      initial.map(({ table, rows }) => [`${name}.${table}`, rows.map(serializeRow).sort()] as const),
    ),
  );
}

/**
 * Whether a READ COMMITTED transaction without row locks or writes may still have none after this statement. With
 * `hasCounters` transaction ids are observable, and a write takes one even if it matches no row.
 */
export function mayHoldNothing({ kind, text }: Query, { answer, transaction }: Reply, hasCounters: boolean): boolean {
  if (kind !== 'execute' || answer.kind !== 'done' || transaction !== 'open') return false;
  return (
    onlyReads.test(text) || (!hasCounters && leavesNoSessionState.test(text) && parseRowCount(answer.result.tag) === 0)
  );
}

/** Computes the state after a query. `uncommitted` holds the uncommitted changes of the query's session. */
export function stateAfter(
  before: ServerState,
  query: Query,
  reply: Reply,
  uncommitted: readonly RowChange[],
): NewState {
  const { session, kind, text, parameters, database, beginAt, clock } = query;
  let { rows, open, waiting, sessionStatements, counterUses } = before;
  const transaction = open.find((each) => each.session === session);
  if (kind === 'close') {
    open = open.filter((each) => each !== transaction);
    sessionStatements = new Map([...sessionStatements].filter(([each]) => each !== session));
  } else if (kind !== 'cancel') {
    const isOpen = reply.transaction !== 'none' || reply.answer.kind === 'blocked';
    const statements = [
      ...(transaction?.statements ?? []),
      recordStatement([kind, text, parameters, beginAt, clock, uncommitted], reply.answer),
    ];
    open = replaceTransaction(open, {
      session,
      database,
      statements: isOpen ? collapseIfAborted(statements, reply.transaction) : null,
    });
    if (!leavesNoSessionState.test(text))
      sessionStatements = new Map([...sessionStatements, [session, [...(sessionStatements.get(session) ?? []), text]]]);
    if (mayUseCounter.test(text)) counterUses = [...counterUses, JSON.stringify([text, parameters])];
  }
  waiting = waiting.filter((each) => each !== session && reply.resumed.every((one) => one.session !== each));
  if (reply.answer.kind === 'blocked') waiting = [...waiting, session];
  rows = applyChanges(rows, database, reply.changes);
  for (const each of reply.resumed) {
    const statements = open.find((one) => one.session === each.session)?.statements ?? [];
    const updated = collapseIfAborted([...statements, recordStatement([clock], each.answer)], each.transaction);
    open = replaceTransaction(open, { ...each, statements: each.transaction === 'none' ? null : updated });
    rows = applyChanges(rows, each.database, each.changes);
  }
  const { saved, since } = before.baseline;
  return { baseline: { saved, since: [...since, query] }, rows, open, waiting, sessionStatements, counterUses };
}

/**
 * States with the same key are merged. With `hasCounters` the key includes counter use and the order of transactions
 * across databases; otherwise their order matters only within a database.
 */
export function serverStateKey(
  { baseline, rows, open, waiting, sessionStatements, counterUses }: NewState,
  hasCounters: boolean,
): string {
  const bySession = ([one]: readonly [string, unknown], [other]: readonly [string, unknown]) =>
    compareStrings(one, other);
  const inOrder = hasCounters ? open : open.toSorted((one, other) => compareStrings(one.database, other.database));
  const transactions = inOrder.map(({ session, statements }) => [session, statements]);
  const counters = hasCounters ? [baseline.saved.sequences, counterUses] : null;
  return JSON.stringify([[...rows], transactions, waiting, [...sessionStatements].sort(bySession), counters]);
}

/** An aborted transaction holds nothing, so its history is dropped, unless it can roll back to a savepoint. */
function collapseIfAborted(
  statements: readonly ExecutedStatement[],
  transaction: SessionResult['transaction'],
): readonly ExecutedStatement[] {
  const isOver = transaction === 'aborted' && !statements.some(({ text }) => /savepoint/i.test(text));
  return isOver ? [{ text: 'aborted', blockedBy: [] }] : statements;
}

function recordStatement(request: readonly unknown[], answer: Answer): ExecutedStatement {
  const blockedBy = answer.kind === 'blocked' ? answer.by.toSorted() : [];
  return { text: JSON.stringify([...request, observablePart(answer)]), blockedBy };
}

/** The part of a reply that a program acts on. An error's message and position are ignored. */
function observablePart(answer: Answer): unknown {
  if (answer.kind === 'done') return [answer.result.tag, answer.result.rows];
  return answer.kind === 'error' ? [answer.failure.code, answer.failure.constraint] : answer.kind;
}

/** Returns a fingerprint that is equal for replies that neither a program nor an invariant can distinguish. */
export function fingerprintReply({ answer, changes, transaction }: Reply): string {
  return JSON.stringify([observablePart(answer), changes, transaction]);
}

/** Adds or replaces the session's transaction, or removes it if `statements` is null. */
function replaceTransaction(
  open: readonly OpenTransaction[],
  {
    session,
    database,
    statements,
  }: Omit<OpenTransaction, 'statements'> & { readonly statements: OpenTransaction['statements'] | null },
): readonly OpenTransaction[] {
  const index = open.findIndex((each) => each.session === session);
  if (statements === null) return open.filter((_, each) => each !== index);
  return index < 0 ? [...open, { session, database, statements }] : open.with(index, { session, database, statements });
}

function serializeRow(row: Row): string {
  return JSON.stringify(row);
}

function applyChanges(rows: CommittedRows, database: string, changes: readonly RowChange[]): CommittedRows {
  if (changes.length === 0) return rows;
  const changed = new Map(rows);
  for (const { table, kind, before, after } of changes) {
    const name = `${database}.${table}`;
    const texts = kind === 'truncate' ? [] : [...(changed.get(name) ?? [])];
    if (before) texts.splice(texts.indexOf(serializeRow(before)), 1);
    if (after) texts.push(serializeRow(after));
    changed.set(name, texts.sort());
  }
  return changed;
}
