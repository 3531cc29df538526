import { present } from '../../../common/base/assert.js';
import type { RefusalKey } from '../../../servers/postgres/database.js';
import type { Interest } from '../../invariants/invariant.js';
import type { CachedReply, Query } from '../reply-cache/server-state.js';
import { nameOfKey, numberOfKey, sessionKey } from '../reply-cache/session-key.js';
import type { GlobalState } from './global-state.js';

/** The result of a move for the participant that made it, given one sequence of replies. */
export interface LocalTransition {
  readonly id: number;
  readonly local: GlobalState['locals'][number];
  /** The next shared state; null if the move does not use the shared state. */
  readonly shared: GlobalState['shared'] | null;
  /** Whether idle processes should look for work again. */
  readonly wakesIdle: boolean;
  /** For each invariant, which inputs it reads to process this move. */
  readonly interests: readonly Interest[];
}

export interface ReplySource {
  cachedReply(state: number, query: Query): CachedReply | RefusalKey | null;
}

/** `pending`: the lookup needs the reply to `query` before it can continue. */
export type LookupResult =
  | { readonly kind: 'hit'; readonly transition: LocalTransition; readonly serverStateId: number }
  | { readonly kind: 'pending'; readonly serverStateId: number; readonly query: Query }
  | { readonly kind: 'refused'; readonly reason: RefusalKey }
  | { readonly kind: 'miss' };

/** A query that names its session by index among the participant's sessions, so any participant can reuse it. */
interface RelativeQuery {
  readonly body: Omit<Query, 'session'>;
  readonly sessionIndex: number;
  /** Tells apart sessions that are open under the same name; see `sessionKey`. */
  readonly number: number;
}

/** A node in a move's decision tree. An inner node has a query and a child per reply; a leaf has the transition. */
interface TreeNode {
  query: RelativeQuery | null;
  /** Memoized replies to `query`, by server state and session name. */
  readonly replies: Map<string, CachedReply>;
  readonly next: Map<string, TreeNode>;
  transition: LocalTransition | null;
}

/**
 * Caches moves that involve one participant. A program's behavior depends only on its local state and the replies it
 * gets, so each move is stored as a decision tree over replies. Processes with the same spec share the trees.
 */
export class LocalTransitionCache {
  readonly #roots = new Map<string, TreeNode>();
  #lastId = 0;

  constructor(readonly replies: ReplySource) {}

  /** Walks the move's tree with cached replies, from server state `start`. `sessions` are the mover's session names. */
  lookUp(moveKey: string, sessions: readonly string[], start: number): LookupResult {
    let serverStateId = start;
    let node = this.#roots.get(moveKey);
    while (node) {
      const { transition, query, replies } = node;
      if (transition) return { kind: 'hit', transition, serverStateId };
      if (!query) break;
      const name = present(sessions[query.sessionIndex], 'session');
      const key = `${serverStateId} ${name}`;
      const reply = replies.get(key) ?? this.replies.cachedReply(serverStateId, resolveQuery(query, name));
      if (reply === null) return { kind: 'pending', serverStateId, query: resolveQuery(query, name) };
      if (typeof reply === 'string') return { kind: 'refused', reason: reply };
      replies.set(key, reply);
      if (reply.unblocksOthers) break;
      serverStateId = reply.to;
      node = node.next.get(reply.fingerprint);
    }
    return { kind: 'miss' };
  }

  /** Adds an executed move to its tree. Returns null if the move failed or involved another participant's session. */
  record(
    moveKey: string,
    sessions: readonly string[],
    start: number,
    queries: readonly Query[],
    to: Omit<LocalTransition, 'id'> | null,
  ): LocalTransition | null {
    let serverStateId = start;
    let node = this.#roots.get(moveKey) ?? createNode();
    this.#roots.set(moveKey, node);
    for (const query of queries) {
      const { session, ...rest } = query;
      const sessionIndex = sessions.indexOf(nameOfKey(session));
      if (sessionIndex < 0) return null;
      node.query ??= { body: rest, sessionIndex, number: numberOfKey(session) };
      const reply = this.replies.cachedReply(serverStateId, query);
      if (reply === null || typeof reply === 'string' || reply.unblocksOthers) return null;
      serverStateId = reply.to;
      const next = node.next.get(reply.fingerprint) ?? createNode();
      node.next.set(reply.fingerprint, next);
      node = next;
    }
    if (to) node.transition ??= { ...to, id: ++this.#lastId };
    return node.transition;
  }
}

function createNode(): TreeNode {
  return { query: null, replies: new Map(), next: new Map(), transition: null };
}

function resolveQuery({ body, number }: RelativeQuery, name: string): Query {
  return { ...body, session: sessionKey(body.database, name, number) };
}
