import { assertDefined } from '../../common/base/assert.ts';
import type { UnsupportedKey } from '../../servers/postgres/database.ts';
import type { Interest } from '../../simulator/invariants/invariant.ts';
import type { CachedReply, Query } from '../reply-cache/server-state.ts';
import { nameOfKey, numberOfKey, sessionKey } from '../reply-cache/session-key.ts';
import type { GlobalState } from './global-state.ts';

/** The result of a move, given one sequence of replies. */
export interface LocalTransition {
  readonly id: number;
  readonly local: GlobalState['locals'][number];
  /** The next states of the participants whose lock waits it ends, in that order. */
  readonly waiters: GlobalState['locals'];
  /** The next shared state; null if the move does not use the shared state. */
  readonly shared: GlobalState['shared'] | null;
  /** Whether idle processes should look for work again. */
  readonly wakesIdle: boolean;
  /** For each invariant, which inputs it reads to process this move. */
  readonly interests: readonly Interest[];
}

export interface ReplySource {
  cachedReply(state: number, query: Query): CachedReply | UnsupportedKey | null;
}

/** The participants of a move, in the state before it. */
export interface MoveParticipants {
  /** The mover's session names. */
  readonly sessions: readonly string[];
  /** The owner of a waiting session, by session key. Null if its next state cannot be cached. */
  findWaiter(session: string): Waiter | null;
}

export interface Waiter {
  /** Its index among all participants. */
  readonly index: number;
  /** Identifies its state and its session, but not its name. */
  readonly key: string;
}

/** A cached transition, and the indexes of the participants that its `waiters` stand for. */
export interface LocalHit {
  readonly transition: LocalTransition;
  readonly waiterIndexes: readonly number[];
}

/** `pending`: the lookup needs the reply to `query` before it can continue. */
export type LookupResult =
  | ({ readonly kind: 'hit'; readonly serverStateId: number } & LocalHit)
  | { readonly kind: 'pending'; readonly serverStateId: number; readonly query: Query }
  | { readonly kind: 'refused'; readonly reason: UnsupportedKey }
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
 * Caches moves that involve one participant, and those whose lock waits it ends. A program's behavior depends only on its
 * local state and the replies it gets, so each move is stored as a decision tree over replies. Processes with the same
 * spec share the trees.
 */
export class LocalTransitionCache {
  readonly replies: ReplySource;
  readonly #roots = new Map<string, TreeNode>();
  #lastId = 0;

  constructor(replies: ReplySource) {
    this.replies = replies;
  }

  /** Walks the move's tree with cached replies, from server state `start`. */
  lookUp(moveKey: string, participants: MoveParticipants, start: number): LookupResult {
    const waiterIndexes: number[] = [];
    let serverStateId = start;
    let node = this.#roots.get(moveKey);
    while (node) {
      const { transition, query, replies } = node;
      if (transition) return { kind: 'hit', transition, waiterIndexes, serverStateId };
      if (!query) break;
      const name = assertDefined(participants.sessions[query.sessionIndex], 'session');
      const key = `${serverStateId} ${name}`;
      const reply = replies.get(key) ?? this.replies.cachedReply(serverStateId, resolveQuery(query, name));
      if (reply === null) return { kind: 'pending', serverStateId, query: resolveQuery(query, name) };
      if (typeof reply === 'string') return { kind: 'refused', reason: reply };
      replies.set(key, reply);
      const branch = branchOf(reply, participants, waiterIndexes);
      if (branch === null) break;
      serverStateId = reply.to;
      node = node.next.get(branch);
    }
    return { kind: 'miss' };
  }

  /** Adds an executed move to its tree. Returns null if the move failed, or if another participant sent a query. */
  record(
    moveKey: string,
    participants: MoveParticipants,
    start: number,
    queries: readonly Query[],
    describeResult: (waiterIndexes: readonly number[]) => Omit<LocalTransition, 'id'> | null,
  ): LocalHit | null {
    const waiterIndexes: number[] = [];
    let serverStateId = start;
    let node = this.#roots.get(moveKey) ?? createNode();
    this.#roots.set(moveKey, node);
    for (const query of queries) {
      const { session, ...rest } = query;
      const sessionIndex = participants.sessions.indexOf(nameOfKey(session));
      if (sessionIndex < 0) return null;
      node.query ??= { body: rest, sessionIndex, number: numberOfKey(session) };
      const reply = this.replies.cachedReply(serverStateId, query);
      if (reply === null || typeof reply === 'string') return null;
      const branch = branchOf(reply, participants, waiterIndexes);
      if (branch === null) return null;
      serverStateId = reply.to;
      const next = node.next.get(branch) ?? createNode();
      node.next.set(branch, next);
      node = next;
    }
    const result = describeResult(waiterIndexes);
    if (!result) return null;
    node.transition ??= { ...result, id: ++this.#lastId };
    return { transition: node.transition, waiterIndexes };
  }
}

/** The key of the child for this reply, or null if there can be none. Adds the participants that it resumes to `waiterIndexes`. */
function branchOf(reply: CachedReply, participants: MoveParticipants, waiterIndexes: number[]): string | null {
  if (reply.deliversNotifications) return null;
  let branch = reply.fingerprint;
  for (const { session, fingerprint } of reply.resumed) {
    const waiter = participants.findWaiter(session);
    if (!waiter || waiterIndexes.includes(waiter.index)) return null;
    waiterIndexes.push(waiter.index);
    branch += ` ${waiter.key} ${fingerprint}`;
  }
  return branch;
}

function createNode(): TreeNode {
  return { query: null, replies: new Map(), next: new Map(), transition: null };
}

function resolveQuery({ body, number }: RelativeQuery, name: string): Query {
  return { ...body, session: sessionKey(body.database, name, number) };
}
