import { assertDefined } from '../../common/base/assert.ts';
import type { Answer } from '../../servers/postgres/database.ts';
import { abortOf, discardsTransaction } from './history.ts';
import { isListening, type NewState, type Query, type QueryResult, type ServerState } from './server-state.ts';
import { databaseOfKey, nameOfKey } from './session-key.ts';
import { describeTransaction } from './state-key.ts';

export interface RecordedReply extends QueryResult {
  /** The new baseline, if the query left nothing open. */
  readonly baseline: NewState['baseline'] | null;
}

/**
 * Caches replies regardless of what cannot affect them: session names (symmetry reduction) and the aborted transactions
 * of other sessions. So two consumers that do the same work need only one query.
 */
export class EquivalentReplies {
  readonly #states = new Map<ServerState, AnonymousKey>();
  readonly #replies = new Map<string, { readonly sessions: readonly string[]; readonly recorded: RecordedReply }>();

  /** Finds the reply to an equivalent query and translates its session names. */
  find(state: ServerState, query: Query): RecordedReply | null {
    const recorded = this.#get(this.#queryKey(state, query));
    if (!recorded || !endsOwnTransaction(state, query)) return recorded;
    if (!state.conflicts) return { ...recorded, conflicts: null };
    const abortReply = this.#get(this.#abortKey(state, query));
    return abortReply && { ...recorded, conflicts: abortReply.conflicts };
  }

  add(state: ServerState, query: Query, recorded: RecordedReply): void {
    const isAbort = endsOwnTransaction(state, query);
    const stateIndependentReply = isAbort ? { ...recorded, baseline: null, conflicts: null } : recorded;
    this.#set(this.#queryKey(state, query), stateIndependentReply);
    if (isAbort && state.conflicts) this.#set(this.#abortKey(state, query), recorded);
  }

  #get({ text, sessions }: AnonymousKey): RecordedReply | null {
    const cached = this.#replies.get(text);
    return cached ? renameSessions(cached.recorded, cached.sessions, sessions) : null;
  }

  #set({ text, sessions }: AnonymousKey, recorded: RecordedReply): void {
    // Replies refer to sessions by name, so duplicate names could not be translated.
    if (new Set(sessions.map(nameOfKey)).size === sessions.length) this.#replies.set(text, { sessions, recorded });
  }

  #queryKey(state: ServerState, query: Query): AnonymousKey {
    const ownTransaction = state.open.find(({ session }) => session === query.session);
    const { text, sessions } = endsOwnTransaction(state, query)
      ? { text: '', sessions: [] }
      : this.#anonymousKey(state);
    return anonymizeQuery({ text: `${ownTransaction?.isAborted} ${text}`, sessions }, query);
  }

  /** The conflicts that remain after an abort depend on the state, but not on the cause of the abort. */
  #abortKey(state: ServerState, query: Query): AnonymousKey {
    return anonymizeQuery(this.#anonymousKey(state), abortOf(query));
  }

  #anonymousKey(state: ServerState): AnonymousKey {
    const cached = this.#states.get(state) ?? anonymizeState(state);
    this.#states.set(state, cached);
    return cached;
  }
}

/** A cache key whose `text` refers to sessions only by their index in `sessions`. */
interface AnonymousKey {
  readonly text: string;
  readonly sessions: readonly string[];
}

/**
 * Whether the query only discards its session's work, and no waiting statement can notice. The reply then does not
 * depend on any rows or locks.
 */
function endsOwnTransaction(state: ServerState, query: Query): boolean {
  return state.waiting.length === 0 && discardsTransaction(state, query);
}

/** Extends the key of a state with a query. */
function anonymizeQuery(state: AnonymousKey, { session, ...query }: Query): AnonymousKey {
  const isKnown = state.sessions.includes(session);
  const sessions = isKnown ? state.sessions : [...state.sessions, session];
  const text = JSON.stringify([sessions.indexOf(session), databaseOfKey(session), query]);
  return { text: `${state.text} ${text}`, sessions };
}

function anonymizeState(state: ServerState): AnonymousKey {
  if (!state.history) return anonymizeModel(state, { keepsAborted: false });
  const { start, events } = state.history;
  return withSessionStates(events.reduce(anonymizeQuery, anonymizeModel(start, { keepsAborted: true })), state);
}

/** An aborted transaction matters only if a later event of the history belongs to it, or if it holds back notifications. */
function anonymizeModel(state: ServerState, { keepsAborted }: { readonly keepsAborted: boolean }): AnonymousKey {
  const { rowsId, waiting, conflicts, counters, nextTransactionId, writeLog } = state;
  const open = state.open.filter(({ isAborted, session }) => keepsAborted || !isAborted || isListening(state, session));
  const sessions = [...new Set([...open.map(({ session }) => session), ...waiting])];
  const parts = [
    rowsId,
    open.map(describeTransaction),
    conflicts && [
      conflicts.transactions.map((entry) => (entry && 'session' in entry ? sessions.indexOf(entry.session) : entry)),
      conflicts.description,
    ],
    waiting.map((session) => sessions.indexOf(session)),
    [counters, nextTransactionId, writeLog],
    sessions.map(databaseOfKey),
  ];
  return withSessionStates({ text: JSON.stringify(parts), sessions }, state);
}

function withSessionStates(key: AnonymousKey, state: ServerState): AnonymousKey {
  const sessions = [...new Set([...key.sessions, ...state.sessions.keys()])];
  const states = sessions.map((session) => [databaseOfKey(session), state.sessions.get(session)]);
  return { text: `${key.text} ${JSON.stringify(states)}`, sessions };
}

function renameSessions(recorded: RecordedReply, from: readonly string[], to: readonly string[]): RecordedReply {
  const { reply, conflicts } = recorded;
  const keyOf = (key: string) => assertDefined(to[from.indexOf(key)], `session ${key}`);
  const names = new Map(from.map((key) => [nameOfKey(key), nameOfKey(keyOf(key))]));
  const renameBlockers = (answer: Answer): Answer =>
    answer.kind === 'blocked' ? { ...answer, by: answer.by.map((name) => names.get(name) ?? name) } : answer;
  return {
    ...recorded,
    deliveries: recorded.deliveries.map((delivery) => ({ ...delivery, session: keyOf(delivery.session) })),
    sessions: recorded.sessions.map((report) => ({ ...report, session: keyOf(report.session) })),
    conflicts: conflicts && {
      ...conflicts,
      transactions: conflicts.transactions.map((entry) => ({
        ...entry,
        session: entry.session && keyOf(entry.session),
      })),
    },
    reply: {
      ...reply,
      answer: renameBlockers(reply.answer),
      resumed: reply.resumed.map((resumed) => ({
        ...resumed,
        answer: renameBlockers(resumed.answer),
        session: keyOf(resumed.session),
      })),
    },
  };
}
