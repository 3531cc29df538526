import { present } from '../../../common/base/assert.js';
import type { RowChange } from '../../../common/model/sql.js';
import type { Answer } from '../../../servers/postgres/database.js';
import type { NewState, Query, Reply, ServerState } from './server-state.js';
import { databaseOfKey, nameOfKey } from './session-key.js';

/** A reply, with the data needed to compute the next state. */
export interface RecordedReply {
  readonly reply: Reply;
  readonly holdsNothing: boolean;
  /** The session's uncommitted changes, if the statement and reply do not determine them. */
  readonly uncommitted: readonly RowChange[];
  /** The new baseline, if the query left nothing open. */
  readonly baseline: NewState['baseline'] | null;
}

/**
 * Caches replies regardless of session names (symmetry reduction). PostgreSQL ignores the names, so two consumers that
 * do the same work need only one query.
 */
export class SymmetricReplies {
  readonly #states = new Map<ServerState, AnonymousKey>();
  readonly #replies = new Map<string, { readonly sessions: readonly string[]; readonly recorded: RecordedReply }>();

  /** Finds the reply to a symmetric query and translates its session names. */
  find(state: ServerState, query: Query): RecordedReply | null {
    const { text, sessions } = anonymizeQuery(this.#anonymousKey(state), query);
    const cached = this.#replies.get(text);
    return cached ? renameSessions(cached.recorded, cached.sessions, sessions) : null;
  }

  add(state: ServerState, query: Query, recorded: RecordedReply): void {
    const { text, sessions } = anonymizeQuery(this.#anonymousKey(state), query);
    // Replies refer to sessions by name, so duplicate names could not be translated.
    if (new Set(sessions.map(nameOfKey)).size === sessions.length) this.#replies.set(text, { sessions, recorded });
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

/** Extends the key of a state with a query. */
function anonymizeQuery(state: AnonymousKey, { session, ...query }: Query): AnonymousKey {
  const isKnown = state.sessions.includes(session);
  const sessions = isKnown ? state.sessions : [...state.sessions, session];
  const text = JSON.stringify([sessions.indexOf(session), databaseOfKey(session), query]);
  return { text: `${state.text} ${text}`, sessions };
}

function anonymizeState({
  rowsId,
  open,
  waiting,
  sessionStatements,
  counterUses,
  baseline,
}: ServerState): AnonymousKey {
  const sessions = [...new Set([...open.map(({ session }) => session), ...waiting, ...sessionStatements.keys()])];
  const state = [
    rowsId,
    // `blockedBy` is omitted: it follows from the other transactions' statements.
    open.map(({ statements }) => statements.map(({ text }) => text)),
    waiting.map((session) => sessions.indexOf(session)),
    [...sessionStatements].map(([session, statements]) => [sessions.indexOf(session), statements]),
    [counterUses, baseline.saved.sequences],
    sessions.map(databaseOfKey),
  ];
  return { text: JSON.stringify(state), sessions };
}

function renameSessions(recorded: RecordedReply, from: readonly string[], to: readonly string[]): RecordedReply {
  const { reply } = recorded;
  const keyOf = (key: string) => present(to[from.indexOf(key)], `session ${key}`);
  const names = new Map(from.map((key) => [nameOfKey(key), nameOfKey(keyOf(key))]));
  const renameBlockers = (answer: Answer): Answer =>
    answer.kind === 'blocked' ? { ...answer, by: answer.by.map((name) => names.get(name) ?? name) } : answer;
  return {
    ...recorded,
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
