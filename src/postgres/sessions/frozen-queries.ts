import type { SqlValue } from '../../model/sql.js';
import type { Backend } from '../pglite/backend.js';
import type { SessionCall } from '../session-call.js';
import type { Token } from '../sql/lexer.js';
import { isPlain } from '../sql/plain-sql.js';
import { literal } from '../sql/quote.js';
import { isOperator, isWord, type StatementTokens, splitStatements } from '../sql/split.js';
import { type WaitingForm, waitingForm, withUsedParameters } from './waiting-form.js';

interface Part {
  readonly start: number;
  readonly end: number;
}

/** More rows than this are not written into a statement. */
const mostRows = 1000;

/** PostgreSQL takes a literal without a type for whatever its place asks for, as it takes one in the list of a SELECT. */
const textType = 25;

/**
 * A statement that waits keeps what its subqueries have found: PostgreSQL looks anew only at the row that it has waited for. Sent
 * again, they would find something else, so their rows take their place. Answers `call` as it is where it has none; null where a
 * subquery cannot stand alone: because it refers to the row, locks rows, or calls what may answer something else each time.
 * The backend is the session's own, and nobody has spoken since the statement began to wait.
 */
export function withFrozenQueries(backend: Backend, call: SessionCall): SessionCall | null {
  const [statement] = splitStatements(call.text);
  const parts = statement ? queriesIn(statement) : [];
  if (!statement || parts.length === 0) return call;
  let text = '';
  let at = 0;
  for (const { start, end } of parts) {
    const tokens = statement.tokens.filter((token) => token.start >= start && token.end <= end);
    const rows = isPlain(tokens, 0, true) ? rowsOf(backend, call.text.slice(start, end), call.parameters) : null;
    if (rows === null) return null;
    text += call.text.slice(at, start) + rows;
    at = end;
  }
  const used = withUsedParameters(text + call.text.slice(at), call.parameters);
  return { ...call, text: used.text, parameters: used.values };
}

/** The form of a statement with its subqueries still in it. Their plan decides the order in which it comes to its rows. */
export function formWithQueries(text: string): WaitingForm | null {
  const [statement] = splitStatements(text);
  const parts = statement ? queriesIn(statement) : [];
  const outside = statement?.tokens.filter(
    (token) => !parts.some(({ start, end }) => start <= token.start && token.end <= end),
  );
  return waitingForm(text, outside);
}

/** The outermost subqueries in parentheses, and the query whose rows an INSERT takes. */
function queriesIn({ tokens }: StatementTokens): Part[] {
  const parts: Part[] = [];
  let depth = 0;
  let from: { readonly depth: number; readonly token: Token } | null = null;
  const begins = (index: number) => isWord(tokens[index], 'select', 'with') && !from;
  const [first] = tokens;
  for (const [index, token] of tokens.entries()) {
    if (isOperator(token, ')')) depth--;
    const before = tokens[index - 1];
    const isWhole = depth === 0 && index > 0 && isWord(first, 'insert');
    if (begins(index) && (isOperator(before, '(') || isWhole)) from = { depth, token };
    const endsWhole = from?.depth === 0 && isWhole && isRest(tokens, index);
    if (from && (depth < from.depth || endsWhole)) {
      parts.push({ start: from.token.start, end: before?.end ?? 0 });
      from = null;
    }
    if (isOperator(token, '(')) depth++;
  }
  if (from) parts.push({ start: from.token.start, end: tokens.at(-1)?.end ?? 0 });
  return parts;
}

/** Whether an INSERT goes on here behind its rows. */
function isRest(tokens: readonly Token[], index: number): boolean {
  return isWord(tokens[index], 'returning') || (isWord(tokens[index], 'on') && isWord(tokens[index + 1], 'conflict'));
}

/** The rows of a query as VALUES; null where it does not run alone. */
function rowsOf(backend: Backend, query: string, parameters: readonly SqlValue[]): string | null {
  const { text, values } = withUsedParameters(query, parameters);
  const { reply, wait } = backend.waits.during(() => backend.statement(text, values));
  const [result] = reply.results;
  if (reply.failure || wait || !result || result.rows.length > mostRows) return null;
  // With -1 the name has no length: "character" alone would mean one character.
  const names = backend.runInternal(
    `SELECT ${['NULL', ...result.types.map((type) => `pg_catalog.format_type(${type}, -1)`)].join(', ')}`,
  ).rows[0];
  const cast = (value: string, column: number) =>
    result.types[column] === textType ? value : `${value}::${names?.[column + 1]}`;
  if (result.rows.length === 0)
    return `VALUES (${result.types.map((_, column) => cast('NULL', column)).join(', ')}) LIMIT 0`;
  const rows = result.rows.map(
    (row) => `(${row.map((value, column) => cast(value === null ? 'NULL' : literal(value), column)).join(', ')})`,
  );
  return `VALUES ${rows.join(', ')}`;
}
