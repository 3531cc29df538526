import { present } from '../../../common/base/assert.js';
import { EngineRefusal } from '../../../servers/postgres/database.js';
import type { BackingServer, QueryResult } from './backing-server.js';
import { compareByRoute } from './route.js';
import {
  type CachedReply,
  type CacheEntry,
  fingerprintReply,
  type NewState,
  type PendingQuery,
  type Query,
  type ServerState,
  serverStateKey,
  stateAfter,
} from './server-state.js';
import { type RecordedReply, SymmetricReplies } from './symmetric-replies.js';

/** The id of the state before the first query. It is valid even before that state is interned. */
export const initialStateId = 1;

/** PostgreSQL's replies as a graph: each server state maps a query to its reply and the next state. */
export class ReplyCache {
  misses = 0;
  readonly #symmetric = new SymmetricReplies();
  readonly #states = new Map<string, ServerState>();
  readonly #byId: ServerState[] = [];
  /** An id for each distinct set of committed rows, keyed by its JSON. */
  readonly #rowsIds = new Map<string, number>();

  constructor(readonly backing: BackingServer) {}

  /** Finds the entry for this query, or for the same query under other session names. Null on a miss. */
  find(state: ServerState, query: Query): CacheEntry | null {
    const text = queryKey(query);
    const cached = state.replies.get(text);
    const symmetric = cached ? null : this.#symmetric.find(state, query);
    if (!symmetric) return cached ?? null;
    const found = this.#createEntry(state, query, symmetric);
    state.replies.set(text, found);
    return found;
  }

  /** Runs the query on the backing server and caches the reply or the refusal. */
  async load(state: ServerState, query: Query): Promise<CacheEntry> {
    this.misses++;
    let found: CacheEntry;
    try {
      await this.backing.moveTo(state);
      const result = await this.backing.run(query);
      const recorded = { ...result, baseline: await this.#saveBaseline(state, query, result) };
      const entry = this.#createEntry(state, query, recorded);
      this.backing.markAt(entry.to);
      this.#symmetric.add(state, query, recorded);
      found = entry;
    } catch (error) {
      this.backing.forgetState();
      if (!(error instanceof EngineRefusal)) throw error;
      found = { refusal: error };
    }
    state.replies.set(queryKey(query), found);
    return found;
  }

  /** Like `find`, but by state id and reduced to the data that the search needs. */
  cachedReply(state: number, query: Query): CachedReply | EngineRefusal['reason'] | null {
    const found = this.find(this.#stateById(state), query);
    if (!found || 'refusal' in found) return found?.refusal.reason ?? null;
    const { reply, to } = found;
    return { fingerprint: fingerprintReply(reply), to: to.id, unblocksOthers: reply.resumed.length > 0 };
  }

  /** Loads the missing replies, in an order that keeps the routes between their states short. */
  async loadReplies(pending: readonly PendingQuery[]): Promise<void> {
    const all = pending.map(({ serverStateId, query }) => ({ state: this.#stateById(serverStateId), query }));
    for (const { state, query } of all.toSorted(compareByRoute)) {
      // An earlier query of this batch may have been symmetric to this one.
      if (this.find(state, query)) continue;
      this.backing.startFrom(state);
      await this.load(state, query);
    }
  }

  rowsIdOf(state: number): number {
    // The initial state is added only with the first query, and gets the first id.
    return state === initialStateId ? 0 : this.#stateById(state).rowsId;
  }

  /** Returns the stored state equal to `state`, adding it if it is new. */
  intern(state: NewState): ServerState {
    const key = serverStateKey(state, this.backing.hasCounters);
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
    return present(this.#byId[id - initialStateId], `state ${id}`);
  }

  #createEntry(
    state: ServerState,
    query: Query,
    { reply, uncommitted, holdsNothing, baseline }: RecordedReply,
  ): Exclude<CacheEntry, { refusal: unknown }> {
    const next = holdsNothing ? null : stateAfter(state, query, reply, uncommitted);
    const to = next ? this.intern(baseline ? { ...next, baseline, counterUses: [] } : next) : state;
    return { reply, to, holdsNothing };
  }

  /** Saves a new baseline if the query leaves no open transaction and no session state. */
  async #saveBaseline(
    state: ServerState,
    query: Query,
    { reply, uncommitted, holdsNothing }: QueryResult,
  ): Promise<RecordedReply['baseline']> {
    if (holdsNothing) return null;
    const { open, sessionStatements } = stateAfter(state, query, reply, uncommitted);
    return open.length === 0 && sessionStatements.size === 0 ? { saved: await this.backing.save(), since: [] } : null;
  }
}

/** Builds a query's cache key. The database is omitted, because the session key contains it. */
function queryKey({ session, kind, text, parameters, beginAt, clock }: Query): string {
  return JSON.stringify([session, kind, text, parameters, beginAt, clock]);
}
