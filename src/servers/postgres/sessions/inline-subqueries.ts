import type { Backend } from '../pglite/backend.js';
import type { SessionCall } from '../session-call.js';
import type { Token } from '../sql/lexer.js';
import { isPlainSql } from '../sql/plain-sql.js';
import { literal } from '../sql/quote.js';
import { isOperator, isWord, type StatementTokens, splitStatements } from '../sql/split.js';
import { parseWaitingForm, type WaitingForm, withUsedParameters } from './waiting-form.js';

interface TextRange {
  readonly start: number;
  readonly end: number;
}

const maxInlinedRows = 1000;

/** Text values get no cast: they may come from untyped literals, whose type PostgreSQL infers from the context. */
const textOid = 25;

/**
 * Replaces each subquery with its current rows, as VALUES. After a wait, a server rechecks only the row that it waited
 * for and keeps the subquery results; a retry would compute them again. Returns null if a subquery is correlated, locks
 * rows, returns too many, or calls a function not known to be stable. Call it right after the statement was canceled,
 * before another session runs.
 */
export function inlineSubqueries(backend: Backend, call: SessionCall): SessionCall | null {
  const [statement] = splitStatements(call.text);
  const subqueries = statement ? findSubqueries(statement) : [];
  if (!statement || subqueries.length === 0) return call;
  let text = '';
  let at = 0;
  for (const { start, end } of subqueries) {
    const tokens = statement.tokens.filter((token) => token.start >= start && token.end <= end);
    const rows = isPlainSql(tokens, 0, true) ? evaluateToValues(backend, call.text.slice(start, end), call) : null;
    if (rows === null) return null;
    text += call.text.slice(at, start) + rows;
    at = end;
  }
  return withUsedParameters(text + call.text.slice(at), call);
}

/** Parses the form but leaves the subqueries in its SQL, because their plan decides the order of the rows. */
export function formIgnoringSubqueries(text: string): WaitingForm | null {
  const [statement] = splitStatements(text);
  const subqueries = statement ? findSubqueries(statement) : [];
  const outside = statement?.tokens.filter(
    (token) => !subqueries.some(({ start, end }) => start <= token.start && token.end <= end),
  );
  return parseWaitingForm(text, outside);
}

/** Finds the outermost subqueries in parentheses, and the SELECT of an INSERT ... SELECT. */
function findSubqueries({ tokens }: StatementTokens): TextRange[] {
  const subqueries: TextRange[] = [];
  let depth = 0;
  let from: { readonly depth: number; readonly token: Token } | null = null;
  const startsQuery = (index: number) => isWord(tokens[index], 'select', 'with') && !from;
  const [first] = tokens;
  for (const [index, token] of tokens.entries()) {
    if (isOperator(token, ')')) depth--;
    const previous = tokens[index - 1];
    const isInsertTopLevel = depth === 0 && index > 0 && isWord(first, 'insert');
    if (startsQuery(index) && (isOperator(previous, '(') || isInsertTopLevel)) from = { depth, token };
    const endsInsertSource = from?.depth === 0 && isInsertTopLevel && startsInsertTail(tokens, index);
    if (from && (depth < from.depth || endsInsertSource)) {
      subqueries.push({ start: from.token.start, end: previous?.end ?? 0 });
      from = null;
    }
    if (isOperator(token, '(')) depth++;
  }
  if (from) subqueries.push({ start: from.token.start, end: tokens.at(-1)?.end ?? 0 });
  return subqueries;
}

function startsInsertTail(tokens: readonly Token[], index: number): boolean {
  return isWord(tokens[index], 'returning') || (isWord(tokens[index], 'on') && isWord(tokens[index + 1], 'conflict'));
}

/** Runs a query and returns its rows as VALUES. Null if it fails, waits or returns too many rows. */
function evaluateToValues(backend: Backend, query: string, call: SessionCall): string | null {
  const { text, parameters, types } = withUsedParameters(query, call);
  const { reply, wait } = backend.waitDetector.cancelOnWait(() => backend.statement(text, parameters, null, types));
  const [result] = reply.results;
  if (reply.failure || wait || !result || result.rows.length > maxInlinedRows) return null;
  // The type modifier -1 gives a name without a length limit; plain "character" would mean character(1).
  const typeNames = backend.runInternal(
    `SELECT ${['NULL', ...result.types.map((type) => `pg_catalog.format_type(${type}, -1)`)].join(', ')}`,
  ).rows[0];
  const cast = (value: string, column: number) =>
    result.types[column] === textOid ? value : `${value}::${typeNames?.[column + 1]}`;
  if (result.rows.length === 0)
    return `VALUES (${result.types.map((_, column) => cast('NULL', column)).join(', ')}) LIMIT 0`;
  const rows = result.rows.map(
    (row) => `(${row.map((value, column) => cast(value === null ? 'NULL' : literal(value), column)).join(', ')})`,
  );
  return `VALUES ${rows.join(', ')}`;
}
