import { compareStrings } from '../../common/base/compare.ts';
import type { SavedState } from '../../servers/postgres/database.ts';
import type { Query, ServerState } from './server-state.ts';

/** Takes the server from one state to another without a restore: close some sessions, then run some queries. */
export interface Route {
  /** Session keys, in closing order. */
  readonly sessionsToClose: readonly string[];
  readonly queries: readonly Query[];
}

/**
 * Finds a route between two states with the same baseline: roll back to their last common query, then run the target's
 * remaining queries. Returns null if closing sessions cannot undo the difference, because a transaction has already
 * ended or began before that common point, or because session state or a SERIALIZABLE transaction may have affected
 * other sessions.
 */
export function routeBetween(from: ServerState, to: ServerState): Route | null {
  if (from.baseline.saved !== to.baseline.saved) return null;
  const current = from.baseline.queriesSince;
  const target = to.baseline.queriesSince;
  let commonLength = 0;
  while (commonLength < current.length && current[commonLength] === target[commonLength]) commonLength++;
  const queriesToUndo = current.slice(commonLength);
  const mayHaveLastingEffects = from.history || from.conflicts || from.sessions.size > 0;
  if (queriesToUndo.length > 0 && mayHaveLastingEffects) return null;
  const sessions = [...new Set(queriesToUndo.map(({ session }) => session))];
  const earlierSessions = new Set(current.slice(0, commonLength).map(({ session }) => session));
  const canUndo = sessions.every((session) => {
    const first = queriesToUndo.find((query) => query.session === session);
    const transaction = from.open.find((candidate) => candidate.session === session);
    // An aborted transaction has released its locks, which may have let another statement finish.
    return transaction && transaction.firstQuery === first && !transaction.isAborted && !earlierSessions.has(session);
  });
  // Close the newest session first, because closing an older one could unblock a newer one.
  return canUndo ? { sessionsToClose: sessions.reverse(), queries: target.slice(commonLength) } : null;
}

interface QueryInState {
  readonly state: ServerState;
  readonly query: Query;
}

/**
 * Orders queries so that the routes between them are short: by baseline, then lexicographically by `queriesSince`.
 * Within one state, queries that begin a transaction come first, because a rollback undoes them.
 */
export function compareByRoute(one: QueryInState, other: QueryInState): number {
  const oneBaseline = one.state.baseline;
  const otherBaseline = other.state.baseline;
  if (oneBaseline.saved !== otherBaseline.saved)
    return compareStrings(baselineKey(oneBaseline.saved), baselineKey(otherBaseline.saved));
  for (let index = 0; ; index++) {
    const oneQuery = oneBaseline.queriesSince[index];
    const otherQuery = otherBaseline.queriesSince[index];
    if (!oneQuery && !otherQuery) return Number(one.query.begin === null) - Number(other.query.begin === null);
    if (!oneQuery || !otherQuery) return oneQuery ? 1 : -1;
    const order = oneQuery === otherQuery ? 0 : compareStrings(JSON.stringify(oneQuery), JSON.stringify(otherQuery));
    if (order !== 0) return order;
  }
}

const baselineKeys = new WeakMap<SavedState, string>();

/** Leaves out `saved.versions`: they depend on what the server ran earlier, and the order of queries must not. */
function baselineKey(saved: SavedState): string {
  const key = baselineKeys.get(saved) ?? JSON.stringify([saved.tables, saved.sequences, saved.nextTransactionId]);
  baselineKeys.set(saved, key);
  return key;
}
