// Snapshots, predicate locks and session state affect later replies, and no view shows all of them. While a session has
// any, a server state is identified by the ordered history that led to it.

import type { HiddenState, History, Query, QueryResult, ServerState } from './server-state.js';
import { transactionCommandOf } from './statement-effects.js';

export function hiddenAfter({ hidden }: ServerState, { hiddenChanges }: QueryResult): ServerState['hidden'] {
  const after = new Map<string, HiddenState>(hidden);
  for (const [session, kind] of hiddenChanges) {
    if (kind) after.set(session, kind);
    else after.delete(session);
  }
  return after;
}

/**
 * Whether the query does nothing but discard the work of its session's transaction. A savepoint or session state could
 * keep some of it.
 */
export function discardsTransaction({ open, hidden }: ServerState, { session, kind, text }: Query): boolean {
  if (hidden.get(session) === 'session') return false;
  if (kind === 'raise') return !open.some((each) => each.session === session && each.hasSavepoint);
  return kind === 'close' || (kind === 'execute' && transactionCommandOf(text) === 'ROLLBACK');
}

/** The history after a query that leaves hidden state. It omits what no other session can notice. */
export function extendHistory(before: ServerState, query: Query, { reply }: QueryResult): History {
  const { session, database } = query;
  const history = before.history ?? { start: before, events: [] };
  const own = before.open.find((each) => each.session === session);
  if (discardsTransaction(before, query)) {
    if (!own || own.isAborted) return history;
    // It makes no difference to others whether an error, a ROLLBACK or a disconnect ends the transaction.
    const abort: Query = { session, database, kind: 'close', text: '', parameters: [], begin: null, clock: 0 };
    return { ...history, events: [...history.events, abort] };
  }
  const isIgnored = own?.isAborted && reply.answer.kind === 'error' && reply.answer.failure.code === '25P02';
  return isIgnored ? history : { ...history, events: [...history.events, query] };
}
