// Writes down where a tool ends its statements and commits its transactions.

import { toSpaces } from '../sql/blank-out.ts';
import { type Span, type Token, tokenize } from '../sql/lexer.ts';
import { applyEdits, type Edit } from '../sql/rewritten-sql.ts';
import { isOperator, isWord, type StatementTokens, splitStatements } from '../sql/split.ts';

/** A part of a file that runs. Its end also ends a statement. */
export interface Part extends Span {
  /** The part continues the previous transaction, starts a new one, or has one for each statement. */
  readonly transaction: 'same' | 'new' | 'each';
}

/**
 * Returns the parts as one script with the same line numbers, in which the statements between two COMMITs form a
 * transaction. PostgreSQL runs a query with several statements in that way.
 */
export function joinParts(sql: string, parts: readonly Part[]): string {
  const edits: Edit[] = [];
  const transactions: StatementTokens[][] = [];
  let previousEnd = 0;
  for (const [index, { start, end, transaction }] of parts.entries()) {
    edits.push({ start: previousEnd, end: start, text: toSpaces(sql.slice(previousEnd, start)) });
    previousEnd = end;
    const text = sql.slice(start, end);
    if (transaction === 'new' || transactions.length === 0) transactions.push([]);
    for (const statement of splitStatements(text)) {
      const shifted = { ...statement, start: start + statement.start };
      if (transaction === 'each') transactions.push([shifted]);
      else transactions.at(-1)?.push(shifted);
    }
    const last = index < parts.length - 1 ? tokenize(text).findLast(({ kind }) => kind !== 'comment') : undefined;
    if (last && !isOperator(last, ';')) edits.push({ start: start + last.end, end: start + last.end, text: ';' });
  }
  edits.push({ start: previousEnd, end: sql.length, text: toSpaces(sql.slice(previousEnd)) });
  const allEdits = [...edits, ...listCommits(transactions)].sort((one, other) => one.start - other.start);
  return applyEdits(sql, allEdits).text;
}

export function joinWholeFile(sql: string, { commitsEach = false } = {}): string {
  return joinParts(sql, [{ start: 0, end: sql.length, transaction: commitsEach ? 'each' : 'new' }]);
}

function listCommits(transactions: readonly (readonly StatementTokens[])[]): Edit[] {
  const commits: Edit[] = [];
  let isInOwnTransaction = false;
  for (const statements of transactions) {
    // Flyway does this by itself. With most other tools, it takes a setting that the folder does not show.
    const commitsEach = statements.some(({ tokens }) => cannotRunInTransaction(tokens));
    for (const [index, { tokens, start }] of statements.entries()) {
      if (!isInOwnTransaction && (index === 0 || commitsEach)) commits.push({ start, end: start, text: 'COMMIT; ' });
      if (startsTransaction(tokens)) isInOwnTransaction = true;
      if (endsTransaction(tokens)) isInOwnTransaction = false;
    }
  }
  return commits.slice(1);
}

const hasWord = (tokens: readonly Token[], ...words: string[]) => tokens.some((token) => isWord(token, ...words));

const startsTransaction = ([first]: readonly Token[]) => isWord(first, 'begin', 'start');

const endsTransaction = (tokens: readonly Token[]) =>
  isWord(tokens[0], 'commit', 'end', 'rollback', 'abort') && !hasWord(tokens, 'to', 'chain');

function cannotRunInTransaction(tokens: readonly Token[]): boolean {
  const [first, second] = tokens;
  if (isWord(first, 'vacuum')) return true;
  if (isWord(first, 'discard')) return isWord(second, 'all');
  if (isWord(first, 'reindex')) return hasWord(tokens, 'concurrently', 'schema', 'database', 'system');
  if (!isWord(first, 'create', 'alter', 'drop')) return false;
  if (hasWord(tokens, 'concurrently') || isWord(second, 'system')) return true;
  return !isWord(first, 'alter') && isWord(second, 'database', 'tablespace', 'subscription');
}

/** For a client that sends a joined script one statement at a time: whether to send BEGIN first, outside a transaction. */
export function needsBegin(statement: string, next = 'COMMIT'): boolean {
  const [tokens = [], nextTokens = []] = [statement, next].map((text) => splitStatements(text)[0]?.tokens);
  // On its own, a procedure may commit.
  if (isWord(tokens[0], 'do', 'call')) return !endsTransaction(nextTokens);
  return !startsTransaction(tokens) && !endsTransaction(tokens) && !cannotRunInTransaction(tokens);
}
