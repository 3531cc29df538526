import type { Token } from '../sql/lexer.js';
import { isPlainSql } from '../sql/plain-sql.js';
import { isOperator, isWord, splitStatements } from '../sql/split.js';
import { computeDepths, type InsertForm, parseWaitingForm } from './waiting-form.js';

/**
 * Parses a single-statement inbox: `WITH fresh AS (INSERT of one row) [INSERT INTO other] SELECT ... FROM fresh`. The
 * rest of the statement reads no table and writes nothing until the first INSERT finishes, so it blocks exactly like
 * that INSERT.
 */
export function parseLeadingInsert(text: string): InsertForm | null {
  const tokens = splitStatements(text)[0]?.tokens ?? [];
  const [first, name, , opening] = tokens;
  if (!isWord(first, 'with') || !name || !isWord(tokens[2], 'as') || !isOperator(opening, '(')) return null;
  const closing = computeDepths(tokens).indexOf(0, 4);
  const form = parseWaitingForm(text, tokens.slice(4, closing));
  if (form?.kind !== 'insert' || form.rowCount !== 1) return null;
  const rest = tokens.slice(closing + 1);
  const select = rest.findIndex((token) => isWord(token, 'select'));
  const target = rest.slice(0, select);
  const insertsElsewhere =
    isWord(rest[0], 'insert') && !target.some(({ value }) => value === form.table || value === 'values');
  if (select < 0 || (select > 0 && !insertsElsewhere) || !readsOnlyFrom(rest.slice(select), name.value)) return null;
  return { ...form, isLeading: true };
}

/** Whether `name` is the only source of the query, and no expression can yield a row without reading it. */
function readsOnlyFrom(tokens: readonly Token[], name: string): boolean {
  const query = withoutFromOfFunctions(tokens);
  const from = query.findIndex((token) => isWord(token, 'from'));
  const [source, next] = [query[from + 1], query[from + 2]];
  const endsSource = !next || isOperator(next, ')') || isWord(next, 'where', 'on', 'returning');
  const hasMore = query.some((token, at) => at !== from && isWord(token, 'from', 'table', 'union', 'or', 'case'));
  const isLazy = computeDepths(query)[from] !== 0 && query.some((token) => isWord(token, 'coalesce'));
  return from > 0 && source?.value === name && endsSource && !hasMore && !isLazy && isPlainSql(query, 0, true);
}

/** Drops the FROM in calls such as `extract(epoch FROM at)`, where it does not introduce a table. */
function withoutFromOfFunctions(tokens: readonly Token[]): Token[] {
  const callers: (Token | undefined)[] = [];
  return tokens.filter((token, index) => {
    if (isOperator(token, '(')) callers.push(tokens[index - 1]);
    if (isOperator(token, ')')) callers.pop();
    return !isWord(token, 'from') || !isWord(callers.at(-1), 'extract', 'substring', 'trim', 'overlay');
  });
}
