import { assert, assertDefined } from '../../common/base/assert.ts';
import { type Instant, scenarioStart } from '../../common/base/time.ts';
import type { RowChange } from '../../common/model/sql.ts';
import {
  type Answer,
  type Database,
  type DatabaseServer,
  type Replica,
  type ResumedStatement,
  type SavedState,
  type SessionResult,
  type TableRows,
  UnsupportedError,
} from '../../servers/postgres/database.ts';
import { effectsOf, transactionCommandOf } from '../../servers/postgres/sql/statement-effects.ts';
import { BackingServer } from './backing-server.ts';
import { CachingDriverSession, CachingSession, type SessionHost } from './caching-session.ts';
import { initialStateId, ReplyCache } from './reply-cache.ts';
import {
  emptyReply,
  isListening,
  type PendingQuery,
  type Query,
  type ServerState,
  type SqlTraits,
  type StateTracker,
} from './server-state.ts';
import { sessionKey } from './session-key.ts';
import type { SharedReplies } from './shared-replies.ts';
import { collectInitialRows } from './state-changes.ts';
import type { SurrogateKey } from './surrogate-keys.ts';

interface CachedResult extends SessionResult {
  readonly resumed: readonly (ResumedStatement & { readonly session: CachingSession })[];
}

/**
 * A database server that replies from a {@link ReplyCache} and queries PostgreSQL only on a miss. It serves one fixed
 * set of databases; `reset` returns to their initial state and keeps the cache.
 */
export class CachingServer implements DatabaseServer, StateTracker, SessionHost {
  readonly #backing: BackingServer;
  readonly #cache: ReplyCache;
  readonly #sessions = new Map<string, CachingSession>();
  /** The number of databases created since the last reset. */
  #databaseCount = 0;
  #initial: ServerState | null = null;
  #current: ServerState | null = null;
  #clock: Instant = scenarioStart;
  #isClockStopped = false;
  #separatesDatabases = false;
  /** The queries not yet taken by the search. */
  #recentQueries: Query[] = [];

  constructor(server: DatabaseServer, hiddenKeys: readonly SurrogateKey[] = [], shared?: SharedReplies) {
    this.#backing = new BackingServer(server, hiddenKeys);
    this.#cache = new ReplyCache(this.#backing, shared);
  }

  /** The number of cache misses. */
  get queries(): number {
    return this.#cache.misses;
  }

  get state(): number {
    return this.#current?.id ?? initialStateId;
  }

  get openSessions(): StateTracker['openSessions'] {
    const { open = [] } = this.#current ?? {};
    return [...this.#sessions].map(([key, { times, deferredBegin }]) => ({
      key,
      times,
      modes: deferredBegin?.statements.filter((text) => text !== 'BEGIN') ?? [],
      isListening: this.#current !== null && isListening(this.#current, key),
      inTransaction: open.some(({ session }) => session === key),
    }));
  }

  takeQueries(): readonly Query[] {
    const queries = this.#recentQueries;
    this.#recentQueries = [];
    return queries;
  }

  cachedReply(state: number, query: Query): ReturnType<StateTracker['cachedReply']> {
    return this.#cache.cachedReply(state, query);
  }

  async loadReplies(pending: readonly PendingQuery[]): Promise<void> {
    await this.#cache.loadReplies(pending);
  }

  rowsIdOf(state: number): number {
    return this.#cache.rowsIdOf(state);
  }

  async createDatabase(name: string, definition: string, isOnly = false): Promise<Database> {
    const cached = this.#backing.findDatabase(this.#databaseCount, name, definition);
    assert(
      cached || this.#databaseCount === this.#backing.databases.length,
      `database ${name} differs from the cached one`,
    );
    assert(cached || !this.#initial, `database ${name} is created after the first query`);
    const { initial } = cached ?? (await this.#backing.define(name, definition, isOnly));
    this.#databaseCount++;
    return {
      name,
      initial,
      describe: this.#backing.describerFor(name),
      session: (session, scope) => new CachingSession(session, name, this, scope),
      driverSession: (session) => new CachingDriverSession(session, name, this, 'driver'),
      tables: () => this.#readTables(name),
    };
  }

  async #readTables(database: string): Promise<readonly TableRows[]> {
    const current = this.#cache.partFor(await this.#currentState(), database);
    const cached = current.tables.get(database);
    if (cached) return cached;
    await this.#backing.moveTo(current);
    const tables = await this.#backing.database(database).tables();
    current.tables.set(database, tables);
    return tables;
  }

  async createReplica(name: string): Promise<Replica> {
    throw new UnsupportedError('saved-state', [name]);
  }

  setClock(now: Instant): void {
    if (!this.#isClockStopped) this.#clock = now;
  }

  setSqlTraits(traits: SqlTraits): void {
    this.#backing.traits = traits;
  }

  stopClock(): void {
    this.#isClockStopped = true;
  }

  separateDatabases(): void {
    this.#separatesDatabases = true;
  }

  inspect(): Promise<never> {
    throw new UnsupportedError('saved-state', []);
  }

  save(): Promise<SavedState> {
    throw new UnsupportedError('saved-state', []);
  }

  restore(): Promise<void> {
    throw new UnsupportedError('saved-state', []);
  }

  async reset(): Promise<void> {
    this.#databaseCount = 0;
    this.#clock = scenarioStart;
    this.#sessions.clear();
    this.#current = this.#initial;
  }

  /** Call this before other code uses the underlying server. The cache stays valid. */
  release(): void {
    this.#backing.release();
  }

  /** Leaves the underlying server open: its owner closes it. */
  async close(): Promise<void> {}

  open(session: CachingSession): string {
    for (let number = 0; ; number++) {
      const key = sessionKey(session.database, session.name, number);
      if (this.#sessions.has(key)) continue;
      this.#sessions.set(key, session);
      return key;
    }
  }

  async send(session: CachingSession, request: Pick<Query, 'kind' | 'text' | 'parameters'>): Promise<SessionResult> {
    const result = await this.#reply(session, request);
    if (request.kind !== 'cancel') session.noteActivity(request.text, result, this.#clock);
    for (const resumed of result.resumed) resumed.session.noteActivity('', resumed, this.#clock);
    return result;
  }

  async #reply(session: CachingSession, request: Pick<Query, 'kind' | 'text' | 'parameters'>): Promise<CachedResult> {
    const current = await this.#currentState();
    // Even an empty transaction holds back a listener's notifications.
    const localReply = !isListening(current, session.key) && this.#handleEmptyTransaction(session, request, current);
    if (localReply) return localReply;
    const { key, database, scope, deferredBegin, hasQueried } = session;
    let begin = deferredBegin;
    // Replay a query first, so that PostgreSQL rejects a change of the transaction's modes as it normally would.
    if (begin && hasQueried && effectsOf(request.text).maySetModes)
      begin = { ...begin, statements: [...begin.statements, 'SELECT'] };
    const query = { ...request, session: key, database, begin, clock: this.#clock, ...(scope && { scope }) };
    this.#recentQueries.push(query);
    const entry = this.#cache.find(current, query) ?? (await this.#cache.load(current, query));
    if ('unsupported' in entry) throw entry.unsupported;
    this.#current = entry.to;
    for (const { session: listener, ...notification } of entry.deliveries)
      assertDefined(this.#sessions.get(listener), `session ${listener}`).notifications.push(notification);
    if (!entry.holdsNothing) session.deferredBegin = null;
    session.hasQueried = entry.holdsNothing;
    const resumed = entry.reply.resumed.map(({ session: other, database: _, ...rest }) => ({
      ...(rest as Omit<ResumedStatement, 'session'>),
      session: assertDefined(this.#sessions.get(other), `session ${other}`),
    }));
    return { ...entry.reply, answer: this.#sortBlockers(entry.reply.answer), resumed };
  }

  /** Lists blocking sessions in the order this run opened them. The backing server may have used another order. */
  #sortBlockers(answer: Answer): Answer {
    if (answer.kind !== 'blocked' || answer.by.length < 2) return answer;
    const namesInOpeningOrder = [...this.#sessions.values()].map(({ name }) => name);
    return {
      ...answer,
      by: answer.by.toSorted((one, other) => namesInOpeningOrder.indexOf(one) - namesInOpeningOrder.indexOf(other)),
    };
  }

  /** Closes a session. This takes a query only if the server has a transaction or session state for it. */
  async end(session: CachingSession): Promise<readonly ResumedStatement[]> {
    const { key } = session;
    const { open = [], sessions } = this.#current ?? {};
    const hasServerState = open.some((transaction) => transaction.session === key) || sessions?.has(key);
    const { resumed } = hasServerState
      ? await this.send(session, { kind: 'close', text: '', parameters: [] })
      : emptyReply('');
    this.#sessions.delete(key);
    return resumed;
  }

  /** Reads the session's uncommitted changes, bypassing the cache. */
  async uncommitted({ key, database }: CachingSession): Promise<readonly RowChange[]> {
    const current = this.#cache.partFor(await this.#currentState(), database);
    if (!current.open.some(({ session }) => session === key)) return [];
    await this.#backing.moveTo(current);
    return this.#backing.uncommitted(key);
  }

  /**
   * Defers a BEGIN and a SET TRANSACTION, and replies locally to the end of a transaction that holds nothing. None of
   * them affects other sessions. Returns null for any other statement.
   */
  #handleEmptyTransaction(
    session: CachingSession,
    { kind, text }: Pick<Query, 'kind' | 'text'>,
    { open }: ServerState,
  ): CachedResult | null {
    if (kind !== 'execute' || this.#backing.traits.observesSessions) return null;
    if (open.some((transaction) => transaction.session === session.key)) return null;
    const tag = transactionCommandOf(text);
    const { deferredBegin, hasQueried } = session;
    if (!deferredBegin) {
      if (tag !== 'BEGIN' && tag !== 'START TRANSACTION') return null;
      session.deferredBegin = { at: this.#clock, statements: [text] };
      session.hasQueried = false;
      return { ...emptyReply(tag), transaction: 'open' };
    }
    if (tag === 'SET' && !hasQueried) {
      session.deferredBegin = { ...deferredBegin, statements: [...deferredBegin.statements, text] };
      return { ...emptyReply(tag), transaction: 'open' };
    }
    if (tag !== 'COMMIT' && tag !== 'ROLLBACK') return null;
    session.deferredBegin = null;
    return emptyReply(tag);
  }

  async #currentState(): Promise<ServerState> {
    if (this.#current) return this.#current;
    const saved = await this.#backing.save();
    const rows = collectInitialRows(this.#backing.databases);
    const start = this.#cache.intern({
      baseline: { saved, queriesSince: [], contendedQueries: [] },
      rows,
      open: [],
      waiting: [],
      sessions: new Map(),
      conflicts: null,
      history: null,
      counters: JSON.stringify(saved.sequences),
      nextTransactionId: saved.nextTransactionId ?? 0,
      writeLog: this.#backing.traits.transactionIds === 'history' ? [] : null,
    });
    if (this.#separatesDatabases) this.#cache.separateDatabases(start);
    this.#backing.markAt(start);
    this.#initial = start;
    this.#current = start;
    return start;
  }
}
