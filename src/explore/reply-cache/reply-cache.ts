import { assertDefined } from '../../common/base/assert.ts';
import { compareStrings } from '../../common/base/compare.ts';
import { UnsupportedError, type UnsupportedKey } from '../../servers/postgres/database.ts';
import type { BackingServer } from './backing-server.ts';
import { DatabaseParts } from './database-parts.ts';
import { EquivalentReplies, type RecordedReply } from './equivalent-replies.ts';
import { compareByRoute } from './route.ts';
import {
  type CachedReply,
  type CacheEntry,
  isListening,
  type NewState,
  type PendingQuery,
  type Query,
  type QueryResult,
  type ServerState,
} from './server-state.ts';
import type { SharedReplies } from './shared-replies.ts';
import { isAtRest, stateAfter, withBaseline } from './state-changes.ts';
import { describeTransaction, fingerprintReply, serverStateKey } from './state-key.ts';

/** The id of the state before the first query. It is valid even before that state is interned. */
export const initialStateId = 1;

/** PostgreSQL's replies as a graph: each server state maps a query to its reply and the next state. */
export class ReplyCache {
  readonly backing: BackingServer;
  readonly shared: SharedReplies | undefined;
  misses = 0;
  readonly #equivalent = new EquivalentReplies();
  readonly #states = new Map<string, ServerState>();
  readonly #byId: ServerState[] = [];
  /** An id for each distinct set of committed rows, keyed by its JSON. */
  readonly #rowsIds = new Map<string, number>();
  /** The replies to invariant queries, by committed rows and query. */
  readonly #rowChecks = new Map<string, RecordedReply>();
  #parts: DatabaseParts | null = null;

  constructor(backing: BackingServer, shared?: SharedReplies) {
    this.backing = backing;
    this.shared = shared;
  }

  /** Caches each database's replies separately from now on. Call this before the first query. */
  separateDatabases(initial: ServerState): void {
    this.#parts = new DatabaseParts(initial, (state, key) => this.intern(state, key));
  }

  /** The state that the backing server must be in to answer for `database`. */
  partFor(state: ServerState, database: string): ServerState {
    return this.#parts?.get(state, database) ?? state;
  }

  /** Finds the entry for this query, or for an equivalent one. Null on a miss. */
  find(state: ServerState, query: Query): CacheEntry | null {
    const text = queryKey(query);
    const cached = state.replies.get(text);
    if (cached) return cached;
    const part = this.partFor(state, query.database);
    const cacheEntry = part === state ? this.#findEquivalent(state, query) : this.find(part, query);
    return cacheEntry && this.#store(state, query, cacheEntry);
  }

  #findEquivalent(state: ServerState, query: Query): CacheEntry | null {
    const rowCheck = this.backing.isRowCheck(query) ? this.#rowChecks.get(rowCheckKey(state, query)) : null;
    const recorded = rowCheck ?? this.#equivalent.find(state, query);
    if (!recorded) return null;
    if (recorded.holdsNothing) return this.#createEntry(state, query, recorded);
    const next = stateAfter(state, query, recorded);
    if (!isAtRest(next)) return this.#createEntry(state, query, { ...recorded, baseline: null });
    // A new state at rest needs a baseline, which only the server can save.
    const hasBaseline = recorded.baseline || this.#states.has(serverStateKey(next, this.backing.hasCounters));
    return hasBaseline ? this.#createEntry(state, query, recorded) : null;
  }

  /** Caches an entry of the query's database in `state`. */
  #store(state: ServerState, query: Query, entry: CacheEntry): CacheEntry {
    const parts = this.#parts;
    const stored = parts && 'to' in entry ? { ...entry, to: parts.replace(state, query.database, entry.to) } : entry;
    state.replies.set(queryKey(query), stored);
    return stored;
  }

  /** Runs the query on the backing server and caches the reply or the UnsupportedError. */
  async load(state: ServerState, query: Query): Promise<CacheEntry> {
    const part = this.partFor(state, query.database);
    if (part !== state) return this.#store(state, query, await this.load(part, query));
    this.misses++;
    let cacheEntry: CacheEntry;
    try {
      cacheEntry = await this.#loadEntry(state, query);
    } catch (error) {
      this.backing.forgetState();
      if (!(error instanceof UnsupportedError)) throw error;
      cacheEntry = { unsupported: error };
    }
    return this.#store(state, query, cacheEntry);
  }

  async #loadEntry(state: ServerState, query: Query): Promise<CacheEntry> {
    const { backing, shared } = this;
    let hasRun = false;
    const run = async () => {
      hasRun = true;
      await backing.moveTo(state);
      const result = await backing.run(query, state);
      return { ...result, baseline: await this.#saveBaseline(state, query, result) };
    };
    const setup = shared && backing.describeSetup();
    const recorded = await (shared && setup ? shared.get({ setup, baseline: state.baseline, query }, run) : run());
    if (!hasRun) backing.skip(query, recorded.baseline?.saved);
    const entry = this.#createEntry(state, query, recorded);
    if (hasRun) backing.markAt(entry.to);
    this.#equivalent.add(state, query, recorded);
    if (recorded.holdsNothing && backing.isRowCheck(query)) this.#rowChecks.set(rowCheckKey(state, query), recorded);
    return entry;
  }

  /** Like `find`, but by state id and reduced to the data that the search needs. */
  cachedReply(state: number, query: Query): CachedReply | UnsupportedKey | null {
    const from = this.#stateById(state);
    const cacheEntry = this.find(from, query);
    if (!cacheEntry) return null;
    if ('unsupported' in cacheEntry) return cacheEntry.unsupported.key;
    const { reply, deliveries, to, holdsNothing } = cacheEntry;
    return {
      fingerprint: `${fingerprintReply(reply)} ${holdsNothing} ${isListening(to, query.session)}`,
      to: to.id,
      resumed: reply.resumed.map(({ session, ...outcome }) => {
        const { blockedQuery } = from.open.find((transaction) => transaction.session === session) ?? {};
        const statement = JSON.stringify([blockedQuery?.text, blockedQuery?.parameters]);
        return { session, fingerprint: `${statement} ${fingerprintReply(outcome)} ${isListening(to, session)}` };
      }),
      deliversNotifications: deliveries.length > 0,
    };
  }

  /** Loads the missing replies, in an order that keeps the routes between their states short. */
  async loadReplies(pending: readonly PendingQuery[]): Promise<void> {
    const queriesInState = pending.map(({ serverStateId, query }) => ({
      state: this.partFor(this.#stateById(serverStateId), query.database),
      query,
    }));
    for (const { state, query } of queriesInState.toSorted(compareByRoute)) {
      // An earlier query of this batch may have been equivalent to this one.
      if (this.find(state, query)) continue;
      await this.load(state, query);
    }
  }

  rowsIdOf(state: number): number {
    // The initial state is added only with the first query, and gets the first id.
    return state === initialStateId ? 0 : this.#stateById(state).rowsId;
  }

  /** Returns the stored state equal to `state`, adding it if it is new. */
  intern(state: NewState, key = serverStateKey(state, this.backing.hasCounters)): ServerState {
    const cached = this.#states.get(key);
    if (cached) return cached;
    const rows = JSON.stringify([...state.rows]);
    const rowsId = this.#rowsIds.get(rows) ?? this.#rowsIds.size;
    this.#rowsIds.set(rows, rowsId);
    const added = { ...state, id: this.#byId.length + initialStateId, rowsId, replies: new Map(), tables: new Map() };
    this.#states.set(key, added);
    this.#byId.push(added);
    return added;
  }

  #stateById(id: number): ServerState {
    return assertDefined(this.#byId[id - initialStateId], `state ${id}`);
  }

  #createEntry(
    state: ServerState,
    query: Query,
    recorded: RecordedReply,
  ): Exclude<CacheEntry, { unsupported: unknown }> {
    const { reply, deliveries, holdsNothing, baseline } = recorded;
    if (holdsNothing) return { reply, deliveries, to: state, holdsNothing };
    const next = this.#inCanonicalOrder(stateAfter(state, query, recorded));
    const to = this.intern(baseline ? withBaseline(next, baseline) : next);
    return { reply, deliveries, to, holdsNothing };
  }

  /**
   * Merges the states that differ only in which transaction began first. Neither sees the rows of the other, so that
   * order shows only in transaction ids, in counters and in the order of waits for a shared row.
   */
  #inCanonicalOrder(state: NewState): NewState {
    const { hasCounters, traits } = this.backing;
    const orderMatters = hasCounters || traits.sharesRows !== false || traits.locksTables || traits.observesSessions;
    if (orderMatters || state.conflicts || state.history || state.open.length < 2) return state;
    const open = state.open.toSorted(
      (one, other) =>
        compareStrings(describeTransaction(one), describeTransaction(other)) ||
        compareStrings(one.session, other.session),
    );
    return { ...state, open };
  }

  /** Saves a new baseline if the query leaves no open transaction and no session state but subscriptions. */
  async #saveBaseline(state: ServerState, query: Query, result: QueryResult): Promise<RecordedReply['baseline']> {
    if (result.holdsNothing || !isAtRest(stateAfter(state, query, result))) return null;
    return { saved: await this.backing.save(), queriesSince: [], contendedQueries: [] };
  }
}

function rowCheckKey({ rowsId }: ServerState, query: Query): string {
  return `${rowsId} ${queryKey(query)}`;
}

/** Builds a query's cache key. The database is omitted, because the session key contains it. */
function queryKey({ session, kind, text, parameters, begin, clock }: Query): string {
  return JSON.stringify([session, kind, text, parameters, begin, clock]);
}
