// Some state affects later replies, and neither the model nor a view shows it: a cursor, a prepared statement, a setting,
// the progress of a statement between two waits. While there is any, a server state is identified by the ordered
// history that led to it.

import { transactionCommandOf } from '../../servers/postgres/sql/statement-effects.ts';
import type { History, NewState, Query, ServerState } from './server-state.ts';

/**
 * Whether the query does nothing but discard the work of its session's transaction. A savepoint or session state could
 * keep some of it.
 */
export function discardsTransaction({ open, sessions }: ServerState, { session, kind, text }: Query): boolean {
  const sessionState = sessions.get(session);
  if (sessionState?.hidden === 'session' || sessionState?.lockCalls.length || sessionState?.channels.length)
    return false;
  if (kind === 'raise') return !open.some((transaction) => transaction.session === session && transaction.hasSavepoint);
  return kind === 'close' || (kind === 'execute' && transactionCommandOf(text) === 'ROLLBACK');
}

/** Null if the model describes `after`. It does not describe the snapshots that were taken during a history. */
export function historyAfter(
  before: ServerState,
  query: Query,
  { sessions, open, conflicts }: Pick<NewState, 'sessions' | 'open' | 'conflicts'>,
): History | null {
  const hasUnknownTransaction = conflicts?.transactions.includes(null);
  const hasHiddenState = [...sessions.values()].some(({ hidden }) => hidden) || hasUnknownTransaction;
  const continuesHistory = before.history && (conflicts || open.some(({ snapshot }) => snapshot));
  if (!hasHiddenState && !continuesHistory) return null;
  const history = before.history ?? { start: before, events: [] };
  if (!discardsTransaction(before, query)) return { ...history, events: [...history.events, query] };
  const ownTransaction = before.open.find((transaction) => transaction.session === query.session);
  if (!ownTransaction || ownTransaction.isAborted) return history;
  return { ...history, events: [...history.events, abortOf(query)] };
}

/** It makes no difference to others whether an error, a ROLLBACK or a disconnect ends a transaction. */
export function abortOf({ session, database }: Query): Query {
  return { session, database, kind: 'close', text: '', parameters: [], begin: null, clock: 0 };
}
