import { present } from '../../../common/base/assert.js';
import type { Answer } from '../../../servers/postgres/database.js';
import { discardsTransaction } from './hidden-state.js';
import type { NewState, Query, QueryResult, ServerState } from './server-state.js';
import { databaseOfKey, nameOfKey } from './session-key.js';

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
    const { text, sessions } = this.#queryKey(state, query);
    const cached = this.#replies.get(text);
    return cached ? renameSessions(cached.recorded, cached.sessions, sessions) : null;
  }

  add(state: ServerState, query: Query, recorded: RecordedReply): void {
    const { text, sessions } = this.#queryKey(state, query);
    const baseline = endsOwnTransaction(state, query) ? null : recorded.baseline;
    // Replies refer to sessions by name, so duplicate names could not be translated.
    if (new Set(sessions.map(nameOfKey)).size === sessions.length)
      this.#replies.set(text, { sessions, recorded: { ...recorded, baseline } });
  }

  #queryKey(state: ServerState, query: Query): AnonymousKey {
    const own = state.open.find(({ session }) => session === query.session);
    const { text, sessions } = endsOwnTransaction(state, query)
      ? { text: '', sessions: [] }
      : this.#anonymousKey(state);
    return anonymizeQuery({ text: `${own?.isAborted} ${text}`, sessions }, query);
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
 * Whether the query only discards its session's work, and no statement waits for that. The reply then does not depend on
 * any rows or locks.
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
  if (!state.history) return anonymizeModel(state, false);
  const { start, events } = state.history;
  return withSettings(events.reduce(anonymizeQuery, anonymizeModel(start, true)), state);
}

/** An aborted transaction matters only if a later event of the history belongs to it. */
function anonymizeModel(state: ServerState, keepsAborted: boolean): AnonymousKey {
  const { rowsId, waiting, counterUses, baseline } = state;
  const open = state.open.filter(({ isAborted }) => keepsAborted || !isAborted);
  const sessions = [...new Set([...open.map(({ session }) => session), ...waiting])];
  const parts = [
    rowsId,
    // `blockedBy` is omitted: it follows from the other transactions' statements.
    open.map(({ statements }) => statements.map(({ text }) => text)),
    waiting.map((session) => sessions.indexOf(session)),
    [counterUses, baseline.saved.sequences],
    sessions.map(databaseOfKey),
  ];
  return withSettings({ text: JSON.stringify(parts), sessions }, state);
}

function withSettings(key: AnonymousKey, { definedSettings }: ServerState): AnonymousKey {
  const sessions = [...new Set([...key.sessions, ...definedSettings.keys()])];
  const settings = [...definedSettings].map(([session, names]) => [sessions.indexOf(session), names]);
  return { text: `${key.text} ${JSON.stringify(settings)}`, sessions };
}

function renameSessions(recorded: RecordedReply, from: readonly string[], to: readonly string[]): RecordedReply {
  const { reply } = recorded;
  const keyOf = (key: string) => present(to[from.indexOf(key)], `session ${key}`);
  const names = new Map(from.map((key) => [nameOfKey(key), nameOfKey(keyOf(key))]));
  const renameBlockers = (answer: Answer): Answer =>
    answer.kind === 'blocked' ? { ...answer, by: answer.by.map((name) => names.get(name) ?? name) } : answer;
  return {
    ...recorded,
    hiddenChanges: recorded.hiddenChanges.map(([session, kind]) => [keyOf(session), kind]),
    reply: {
      ...reply,
      answer: renameBlockers(reply.answer),
      resumed: reply.resumed.map((each) => ({
        ...each,
        answer: renameBlockers(each.answer),
        session: keyOf(each.session),
      })),
    },
  };
}
