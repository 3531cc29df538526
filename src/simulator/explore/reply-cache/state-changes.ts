// Derives the next server state from a query and its reply, and the key that identifies a state.

import { present } from '../../../common/base/assert.js';
import { compareStrings } from '../../../common/base/compare.js';
import type { Row, RowChange } from '../../../common/model/sql.js';
import type { Answer, SessionResult, TableRows } from '../../../servers/postgres/database.js';
import { extendHistory, hiddenAfter } from './hidden-state.js';
import type {
  CommittedRows,
  ExecutedStatement,
  NewState,
  OpenTransaction,
  Query,
  QueryResult,
  Reply,
  ServerState,
} from './server-state.js';
import { effectsOf } from './statement-effects.js';

export function collectInitialRows(
  databases: readonly { name: string; initial: readonly TableRows[] }[],
): CommittedRows {
  return new Map(
    databases.flatMap(({ name, initial }) =>
      initial.map(({ table, rows }) => [`${name}.${table}`, rows.map(serializeRow).sort()] as const),
    ),
  );
}

export function isAtRest({ open, hidden, definedSettings }: NewState): boolean {
  return open.length === 0 && hidden.size === 0 && definedSettings.size === 0;
}

export function stateAfter(before: ServerState, query: Query, result: QueryResult): NewState {
  const { reply, uncommitted, usesCounter, localSettings } = result;
  const { session, kind, text, parameters, database, clock } = query;
  let { rows, open, waiting, definedSettings, counterUses } = before;
  const transaction = open.find((each) => each.session === session);
  if (kind === 'close') {
    open = open.filter((each) => each !== transaction);
    definedSettings = new Map([...definedSettings].filter(([each]) => each !== session));
  } else if (kind !== 'cancel') {
    const isBlocked = reply.answer.kind === 'blocked';
    // A blocked statement keeps the snapshot that it started with.
    const statement = recordStatement(query, reply.answer, [clock, isBlocked ? before.rowsId : uncommitted[0]]);
    open = replaceTransaction(open, isBlocked ? 'open' : reply.transaction, {
      session,
      database,
      // After COMMIT AND CHAIN, closing the session no longer undoes the earlier queries.
      firstQuery: transaction && reply.changes.length === 0 ? transaction.firstQuery : query,
      statements: [...(transaction?.statements ?? []), statement],
      hasSavepoint: transaction?.hasSavepoint || (effectsOf(text).setsSavepoint && reply.answer.kind === 'done'),
      ...(isBlocked && { blockedQuery: query }),
    });
    if (localSettings.length > 0) {
      const names = new Set([...(definedSettings.get(session) ?? []), ...localSettings]);
      definedSettings = new Map([...definedSettings, [session, [...names].sort()]]);
    }
    if (usesCounter) counterUses = [...counterUses, JSON.stringify([text, parameters])];
  }
  // A canceled statement that catches the error may go on waiting.
  const hasEnded = (key: string) =>
    (key === session && kind !== 'cancel') || reply.resumed.some((one) => one.session === key);
  waiting = waiting.filter((key) => !hasEnded(key));
  if (reply.answer.kind === 'blocked') waiting = [...waiting, session];
  rows = applyChanges(rows, database, reply.changes);
  for (const [index, resumed] of reply.resumed.entries()) {
    const { blockedQuery = query, ...waited } = present(
      open.find((one) => one.session === resumed.session),
      `transaction of ${resumed.session}`,
    );
    // A finished statement looks the same whether or not it waited, except for locks on rows that it then skipped.
    const earlier = effectsOf(blockedQuery.text).mayLockRows ? waited.statements : waited.statements.slice(0, -1);
    const finished = recordStatement(blockedQuery, resumed.answer, [clock, uncommitted[index + 1]]);
    open = replaceTransaction(open, resumed.transaction, { ...waited, statements: [...earlier, finished] });
    rows = applyChanges(rows, resumed.database, resumed.changes);
  }
  const hidden = hiddenAfter(before, result);
  const history = hidden.size > 0 ? extendHistory(before, query, result) : null;
  const baseline = { saved: before.baseline.saved, since: [...before.baseline.since, query] };
  return { baseline, rows, open, waiting, hidden, history, definedSettings, counterUses };
}

/**
 * States with the same key are merged. With `hasCounters` the key includes counter use and the order of transactions
 * across databases; otherwise their order matters only within a database.
 */
export function serverStateKey(
  { baseline, rows, open, waiting, history, definedSettings, counterUses }: NewState,
  hasCounters: boolean,
): string {
  const settings = [...definedSettings].sort(([one], [other]) => compareStrings(one, other));
  if (history) {
    const aborted = open.filter(({ isAborted }) => isAborted).map(({ session }) => session);
    return JSON.stringify([history.start.id, history.events, aborted.sort(), settings]);
  }
  const inOrder = hasCounters ? open : open.toSorted((one, other) => compareStrings(one.database, other.database));
  const transactions = inOrder.map(({ session, statements }) => [session, statements]);
  const counters = hasCounters ? [baseline.saved.sequences, counterUses] : null;
  return JSON.stringify([[...rows], transactions, waiting, settings, counters]);
}

function recordStatement(
  { kind, text, parameters, begin, clock }: Query,
  answer: Answer,
  context: unknown,
): ExecutedStatement {
  const blockedBy = answer.kind === 'blocked' ? answer.by.toSorted() : [];
  return { text: JSON.stringify([kind, text, parameters, begin, clock, context, observablePart(answer)]), blockedBy };
}

/** The part of a reply that a program acts on. An error's message and position are ignored. */
function observablePart(answer: Answer): unknown {
  if (answer.kind === 'done') return [answer.result.tag, answer.result.rows];
  return answer.kind === 'error' ? [answer.failure.code, answer.failure.constraint] : answer.kind;
}

/** Returns a fingerprint that is equal for replies that neither a program nor an invariant can distinguish. */
export function fingerprintReply({ answer, changes, transaction }: Reply): string {
  return JSON.stringify([observablePart(answer), changes, transaction]);
}

/** Adds, replaces or removes a session's transaction. An aborted one loses its statements, unless it has a savepoint. */
function replaceTransaction(
  open: readonly OpenTransaction[],
  status: SessionResult['transaction'],
  transaction: Omit<OpenTransaction, 'isAborted'>,
): readonly OpenTransaction[] {
  const index = open.findIndex(({ session }) => session === transaction.session);
  if (status === 'none') return open.filter((_, at) => at !== index);
  const isAborted = status === 'aborted' && !transaction.hasSavepoint;
  const updated = { ...transaction, isAborted, statements: isAborted ? [] : transaction.statements };
  return index < 0 ? [...open, updated] : open.with(index, updated);
}

function serializeRow(row: Row): string {
  return JSON.stringify(row);
}

function applyChanges(rows: CommittedRows, database: string, changes: readonly RowChange[]): CommittedRows {
  if (changes.length === 0) return rows;
  const changed = new Map(rows);
  for (const { table, kind, before, after } of changes) {
    const name = `${database}.${table}`;
    const texts = kind === 'truncate' ? [] : [...(changed.get(name) ?? [])];
    if (before) texts.splice(texts.indexOf(serializeRow(before)), 1);
    if (after) texts.push(serializeRow(after));
    changed.set(name, texts.sort());
  }
  return changed;
}
