import type { SessionCall } from '../session-call.js';
import { codeTokens } from '../sql/code.js';
import { type Token, tokenize } from '../sql/lexer.js';
import { isPlainSql } from '../sql/plain-sql.js';
import { isOperator, isWord } from '../sql/split.js';

/** An INSERT with ON CONFLICT. */
export interface ConflictInsert {
  readonly table: string;
  readonly doesNothing: boolean;
  /** The number of rows in VALUES; 0 if the rows come from a query. */
  readonly rowCount: number;
}

/** An INSERT ... VALUES ... ON CONFLICT DO NOTHING whose rows can be inserted separately. */
export interface ValuesInsert extends ConflictInsert {
  /** The INSERT with only the rows at these zero-based indexes. */
  withRows(rows: readonly number[]): SessionCall;
}

/** Also finds those in a WITH clause. */
export function findConflictInserts(text: string): ConflictInsert[] {
  if (!/conflict/i.test(text)) return [];
  const tokens = codeTokens(text);
  return tokens.flatMap((token, at) => (isWord(token, 'insert') ? (parseInsert(tokens.slice(at))?.insert ?? []) : []));
}

export function parseValuesInsert(call: SessionCall): ValuesInsert | null {
  const { text } = call;
  const tokens = codeTokens(text);
  const { insert, separators = [] } = parseInsert(tokens) ?? {};
  const [values] = separators;
  if (!insert?.doesNothing || !values || !isPlainSql(tokens, tokens.indexOf(values))) return null;
  const rowText = (row: number) => text.slice(separators[row]?.end, separators[row + 1]?.start);
  const [prefix, suffix] = [text.slice(0, values.end), text.slice(separators.at(-1)?.start)];
  return { ...insert, withRows: (rows) => withUsedParameters(`${prefix}${rows.map(rowText)}${suffix}`, call) };
}

/** `separators` are the tokens around the rows: VALUES, the commas and ON. */
function parseInsert(tokens: readonly Token[]): { insert: ConflictInsert; separators: Token[] } | null {
  if (!isWord(tokens[0], 'insert') || !isWord(tokens[1], 'into')) return null;
  const depths = computeDepths(tokens);
  const end = tokens.findIndex((token, at) => depths[at] === -1 || isOperator(token, ';'));
  const outer = tokens.filter((_, at) => depths[at] === 0 && (end < 0 || at < end));
  const findWords = (first: string, second: string) =>
    outer.findIndex((token, at) => isWord(token, first) && isWord(outer[at + 1], second));
  const on = findWords('on', 'conflict');
  if (on < 0) return null;
  const source = outer.slice(0, on + 1);
  const isList =
    source.some((token) => isWord(token, 'values')) &&
    !source.some((token) => isWord(token, 'with', 'union', 'intersect', 'except', 'order', 'limit', 'offset', 'fetch'));
  const separators = isList ? source.filter((token) => isWord(token, 'values', 'on') || isOperator(token, ',')) : [];
  // Skip the schema: a session can only name its own.
  const table = tokens[isOperator(tokens[3], '.') ? 4 : 2]?.value ?? '';
  const rowCount = Math.max(separators.length - 1, 0);
  return { insert: { table, doesNothing: findWords('do', 'nothing') >= 0, rowCount }, separators };
}

/** The nesting depth of each token. A parenthesis or bracket has the depth of the tokens outside it. */
function computeDepths(tokens: readonly Token[]): number[] {
  let depth = 0;
  return tokens.map((token) => {
    if (isOperator(token, ')') || isOperator(token, ']')) depth--;
    const at = depth;
    if (isOperator(token, '(') || isOperator(token, '[')) depth++;
    return at;
  });
}

/** Drops unused parameters and renumbers the rest, because PostgreSQL cannot infer the type of an unused one. */
function withUsedParameters(part: string, call: SessionCall): SessionCall {
  const tokens = tokenize(part).filter(({ kind }) => kind === 'parameter');
  const used = [...new Set(tokens.map(({ text }) => Number(text.slice(1))))].toSorted((one, other) => one - other);
  let text = '';
  let at = 0;
  for (const token of tokens) {
    text += `${part.slice(at, token.start)}$${used.indexOf(Number(token.text.slice(1))) + 1}`;
    at = token.end;
  }
  return {
    ...call,
    text: text + part.slice(at),
    parameters: used.map((number) => call.parameters[number - 1] ?? null),
    types: used.map((number) => call.types?.[number - 1] ?? 0),
  };
}
