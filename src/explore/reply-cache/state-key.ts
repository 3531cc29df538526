// The keys that identify a server state. States with the same key are merged.

import { compareStrings } from '../../common/base/compare.ts';
import type { Answer } from '../../servers/postgres/database.ts';
import type { NewState, OpenTransaction, Reply } from './server-state.ts';

/**
 * With `hasCounters` the key includes counter use and the order of transactions across databases; otherwise their order
 * matters only within a database.
 */
export function serverStateKey(state: NewState, hasCounters: boolean): string {
  const { rows, open, waiting, history, conflicts, nextTransactionId, writeLog } = state;
  const sessions = [...state.sessions].sort(([one], [other]) => compareStrings(one, other));
  if (history) {
    const aborted = open.filter(({ isAborted }) => isAborted).map(({ session }) => session);
    return JSON.stringify([history.start.id, history.events, aborted.sort(), sessions]);
  }
  const orderedTransactions = hasCounters
    ? open
    : open.toSorted((one, other) => compareStrings(one.database, other.database));
  const transactions = orderedTransactions.map(({ session, statements, snapshot, ids }) => [
    session,
    statements,
    snapshot,
    ids,
  ]);
  const counters = hasCounters ? [state.counters, nextTransactionId, writeLog] : null;
  return JSON.stringify([[...rows], transactions, waiting, sessions, conflicts, counters]);
}

/** What a transaction has read, written and locked. It omits who blocks it, which follows from the others. */
export function describeTransaction({ statements, snapshot, ids }: OpenTransaction): string {
  return JSON.stringify([statements.map(({ text }) => text), snapshot, ids]);
}

/** The part of a reply that a program acts on. Only a driver's session gets notices and the text of an error. */
export function observablePart(answer: Answer): unknown {
  if (answer.kind === 'done') return [answer.result.tag, answer.result.rows, ...(answer.result.notices ?? [])];
  if (answer.kind !== 'error') return answer.kind;
  const { code, constraint, message, fields, notices = [] } = answer.failure;
  // The detail of a deadlock has process ids, and a module does not get it.
  return fields ? [code, constraint, message, !code.startsWith('40') && fields.detail, ...notices] : [code, constraint];
}

/** Returns a fingerprint that is equal for replies that neither a program nor an invariant can distinguish. */
export function fingerprintReply({ answer, changes, transaction }: Omit<Reply, 'resumed'>): string {
  return JSON.stringify([observablePart(answer), changes, transaction]);
}
