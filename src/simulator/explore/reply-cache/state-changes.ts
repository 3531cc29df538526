// Derives the next server state from a query and its reply, and the key that identifies a state.

import { compareStrings } from '../../../common/base/compare.js';
import { parseRowCount, type Row, type RowChange } from '../../../common/model/sql.js';
import type { Answer, SessionResult, TableRows } from '../../../servers/postgres/database.js';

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

/** A SELECT without row locks or side effects. */
const onlyReads =
  /^\s*select\b(?![\s\S]*\b(?:for\s+(?:no\s+key\s+|key\s+)?(?:update|share)|\w*xact\w*|txid\w*|nextval|setval|set_config|pg_notify)\b|[\s\S]*advisory)/i;
const leavesNoSessionState =
  /^\s*(?:begin|start|commit|end|rollback|abort|savepoint|release|insert|update|delete|select|with|values|merge|table|show|lock|call|set\s+(?:local|transaction|constraints))\b(?![\s\S]*(?:advisory(?!_xact)|set_config|pg_notify))/i;
const mayLockRows = /\b(?:update|delete|merge|share|call)\b|^\s*select\b(?!\s+pg_advisory)/i;
const mayUseCounter = /\b(?:insert|merge|nextval|setval|\w*uuid\w*)\b/i;

export function collectInitialRows(
  databases: readonly { name: string; initial: readonly TableRows[] }[],
): CommittedRows {
  return new Map(
    databases.flatMap(({ name, initial }) =>
      initial.map(({ table, rows }) => [`${name}.${table}`, rows.map(serializeRow).sort()] as const),
    ),
  );
}

/**
 * Whether a READ COMMITTED transaction without row locks or writes may still have none after this statement. With
 * `hasCounters` transaction ids are observable, and a write takes one even if it matches no row.
 */
export function mayHoldNothing({ kind, text }: Query, { answer, transaction }: Reply, hasCounters: boolean): boolean {
  if (kind !== 'execute' || answer.kind !== 'done' || transaction !== 'open') return false;
  return (
    onlyReads.test(text) ||
    (!hasCounters &&
      leavesNoSessionState.test(text) &&
      !/advisory/i.test(text) &&
      parseRowCount(answer.result.tag) === 0)
  );
}

export function isAtRest({ open, sessionStatements }: NewState): boolean {
  return open.length === 0 && sessionStatements.size === 0;
}

export function isAborted({ statements }: OpenTransaction): boolean {
  return statements[0]?.text === 'aborted';
}

export function stateAfter(before: ServerState, query: Query, { reply, uncommitted }: QueryResult): NewState {
  const { session, kind, text, parameters, database, clock } = query;
  let { rows, open, waiting, sessionStatements, counterUses } = before;
  const transaction = open.find((each) => each.session === session);
  if (kind === 'close') {
    open = open.filter((each) => each !== transaction);
    sessionStatements = new Map([...sessionStatements].filter(([each]) => each !== session));
  } else if (kind !== 'cancel') {
    const isBlocked = reply.answer.kind === 'blocked';
    const isOpen = reply.transaction !== 'none' || isBlocked;
    const statements = [
      ...(transaction?.statements ?? []),
      // A blocked statement keeps the snapshot that it started with.
      recordStatement(query, reply.answer, [clock, isBlocked ? before.rowsId : uncommitted[0]]),
    ];
    open = replaceTransaction(open, {
      session,
      database,
      // After COMMIT AND CHAIN, closing the session no longer undoes the earlier queries.
      firstQuery: transaction && reply.changes.length === 0 ? transaction.firstQuery : query,
      statements: isOpen ? collapseIfAborted(statements, reply.transaction) : null,
      ...(isBlocked && { blockedQuery: query }),
    });
    if (kind === 'execute' && !leavesNoSessionState.test(text))
      sessionStatements = new Map([...sessionStatements, [session, [...(sessionStatements.get(session) ?? []), text]]]);
    if (mayUseCounter.test(text)) counterUses = [...counterUses, JSON.stringify([text, parameters])];
  }
  waiting = waiting.filter((each) => each !== session && reply.resumed.every((one) => one.session !== each));
  if (reply.answer.kind === 'blocked') waiting = [...waiting, session];
  rows = applyChanges(rows, database, reply.changes);
  for (const [index, each] of reply.resumed.entries()) {
    const {
      statements = [],
      firstQuery = query,
      blockedQuery = query,
    } = open.find((one) => one.session === each.session) ?? {};
    // A finished statement looks the same whether or not it waited, except for locks on rows that it then skipped.
    const earlier = mayLockRows.test(blockedQuery.text) ? statements : statements.slice(0, -1);
    const finished = recordStatement(blockedQuery, each.answer, [clock, uncommitted[index + 1]]);
    const updated = each.transaction === 'none' ? null : collapseIfAborted([...earlier, finished], each.transaction);
    open = replaceTransaction(open, {
      session: each.session,
      database: each.database,
      firstQuery,
      statements: updated,
    });
    rows = applyChanges(rows, each.database, each.changes);
  }
  const { saved, since } = before.baseline;
  return { baseline: { saved, since: [...since, query] }, rows, open, waiting, sessionStatements, counterUses };
}

/**
 * States with the same key are merged. With `hasCounters` the key includes counter use and the order of transactions
 * across databases; otherwise their order matters only within a database.
 */
export function serverStateKey(
  { baseline, rows, open, waiting, sessionStatements, counterUses }: NewState,
  hasCounters: boolean,
): string {
  const bySession = ([one]: readonly [string, unknown], [other]: readonly [string, unknown]) =>
    compareStrings(one, other);
  const inOrder = hasCounters ? open : open.toSorted((one, other) => compareStrings(one.database, other.database));
  const transactions = inOrder.map(({ session, statements }) => [session, statements]);
  const counters = hasCounters ? [baseline.saved.sequences, counterUses] : null;
  return JSON.stringify([[...rows], transactions, waiting, [...sessionStatements].sort(bySession), counters]);
}

/** An aborted transaction holds nothing, so its history is dropped, unless it can roll back to a savepoint. */
function collapseIfAborted(
  statements: readonly ExecutedStatement[],
  transaction: SessionResult['transaction'],
): readonly ExecutedStatement[] {
  const isOver = transaction === 'aborted' && !statements.some(({ text }) => /savepoint/i.test(text));
  return isOver ? [{ text: 'aborted', blockedBy: [] }] : statements;
}

function recordStatement(
  { kind, text, parameters, beginAt, clock }: Query,
  answer: Answer,
  context: unknown,
): ExecutedStatement {
  const blockedBy = answer.kind === 'blocked' ? answer.by.toSorted() : [];
  return { text: JSON.stringify([kind, text, parameters, beginAt, clock, context, observablePart(answer)]), blockedBy };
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

/** Adds or replaces the session's transaction, or removes it if `statements` is null. */
function replaceTransaction(
  open: readonly OpenTransaction[],
  {
    statements,
    ...rest
  }: Omit<OpenTransaction, 'statements'> & { readonly statements: OpenTransaction['statements'] | null },
): readonly OpenTransaction[] {
  const index = open.findIndex((each) => each.session === rest.session);
  if (statements === null) return open.filter((_, each) => each !== index);
  return index < 0 ? [...open, { ...rest, statements }] : open.with(index, { ...rest, statements });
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
