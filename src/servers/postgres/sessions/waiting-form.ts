import type { SessionCall } from '../session-call.js';
import { type Token, tokenize } from '../sql/lexer.js';
import { isPlainSql } from '../sql/plain-sql.js';
import { isOperator, isWord, splitStatements } from '../sql/split.js';
import { type LockStrength, lockStrengths } from './row-locks.js';

/**
 * The statement forms for which lock waits are supported: canceling and retrying them gives the same result as a real
 * wait. The SQL that a form generates keeps the statement's parameter numbers.
 */
export type WaitingForm = InsertForm | RowsForm | { readonly kind: 'advisory' };

/** Any statement can wait for a table lock, because PostgreSQL takes that lock before it touches a row. */
export type BlockedForm = WaitingForm | { readonly kind: 'table' };

export interface InsertForm {
  readonly kind: 'insert';
  readonly table: string;
  readonly onConflict: boolean;
  readonly rowCount: number;
  /** The INSERT is in a WITH clause. It may wait only for a key of its own table. */
  readonly isLeading?: true;
  /** The INSERT with only the VALUES rows at these zero-based indexes. */
  withRows(rows: readonly number[]): string;
}

/** An UPDATE, DELETE or locking SELECT on one table, whose rows a plain query can list in advance. */
export interface RowsForm {
  readonly kind: 'update' | 'delete' | 'lock';
  readonly table: string;
  /** The row lock that it takes. An UPDATE may take a stronger one if it sets a column of a unique index. */
  readonly strength: LockStrength;
  readonly setColumns: readonly string[];
  /** The table's alias or name, as written in the statement. */
  readonly alias: string;
  /** A query for the matching rows, in the order the statement visits them. Its select list ends with `columns`. */
  rowsQuery(columns: string): string;
  /** The statement with `condition` added to its WHERE. A locking SELECT is ordered by the expression `position`. */
  restrictTo(condition: string, position: string): string;
}

/** Keywords that must not be mistaken for a table alias. */
const keywordsAfterTable = [
  ...['set', 'where', 'values', 'default', 'on', 'returning', 'order', 'limit', 'for', 'overriding', 'select', 'using'],
  ...['offset', 'fetch', 'cross', 'natural', 'left', 'right', 'full', 'inner', 'join', 'group', 'having', 'window'],
  ...['union', 'intersect', 'except', 'from', 'tablesample'],
];

/**
 * Parses a statement into a `WaitingForm`, or returns null if it has no supported form. Parts of `text` that `tokens`
 * omits are not checked.
 */
export function parseWaitingForm(text: string, tokens = splitStatements(text)[0]?.tokens ?? []): WaitingForm | null {
  const [first] = tokens;
  if (isWord(first, 'insert')) return parseInsert(text, tokens);
  if (isWord(first, 'update')) return parseUpdate(text, tokens);
  if (isWord(first, 'delete')) return parseDelete(text, tokens);
  if (isWord(first, 'select')) return isAdvisory(tokens) ? { kind: 'advisory' } : parseLockingRead(text, tokens);
  return null;
}

/** The nesting depth of each token. A parenthesis or bracket has the depth of the tokens outside it. */
export function computeDepths(tokens: readonly Token[]): number[] {
  let depth = 0;
  return tokens.map((token) => {
    if (isOperator(token, ')') || isOperator(token, ']')) depth--;
    const at = depth;
    if (isOperator(token, '(') || isOperator(token, '[')) depth++;
    return at;
  });
}

/** Parses `[ONLY] [schema.]table [[AS] alias]`. `next` is the index of the token after it. */
function tableAt(
  tokens: readonly Token[],
  at: number,
): { readonly name: string; readonly alias: string; readonly next: number } | null {
  let next = isWord(tokens[at], 'only') ? at + 1 : at;
  // Skip the schema: a session can only name its own.
  if (isOperator(tokens[next + 1], '.')) next += 2;
  const name = tokens[next];
  if (name?.kind !== 'word' && name?.kind !== 'identifier') return null;
  let alias = name;
  next++;
  if (isWord(tokens[next], 'as')) next++;
  const candidate = tokens[next];
  if (
    candidate &&
    (candidate.kind === 'identifier' || (candidate.kind === 'word' && !keywordsAfterTable.includes(candidate.value)))
  ) {
    alias = candidate;
    next++;
  }
  return { name: name.value, alias: alias.text, next };
}

function parseInsert(text: string, tokens: readonly Token[]): InsertForm | null {
  if (!isWord(tokens[1], 'into')) return null;
  const table = tableAt(tokens, 2);
  if (!table) return null;
  const depths = computeDepths(tokens);
  const values = tokens.findIndex((token, index) => depths[index] === 0 && isWord(token, 'values'));
  if (values < 0 || !isPlainSql(tokens, values)) return null;
  const end = tokens.findIndex(
    (token, index) => index > values && depths[index] === 0 && isWord(token, 'on', 'returning'),
  );
  const last = indexOrEnd(tokens, end);
  // With ORDER BY or LIMIT, the rows cannot be inserted separately.
  if (
    tokens.slice(values, last).some((token, index) => depths[values + index] === 0 && isWord(token, 'limit', 'order'))
  )
    return null;
  const commas = tokens.flatMap((token, index) =>
    index > values && index < last && depths[index] === 0 && isOperator(token, ',') ? [index] : [],
  );
  const bounds = [values, ...commas, last];
  const rowTexts = bounds
    .slice(1)
    .map((end, index) => text.slice(tokens[(bounds[index] ?? 0) + 1]?.start, tokens[end - 1]?.end));
  const [prefix, suffix] = [text.slice(0, tokens[values]?.end), text.slice(tokens[last - 1]?.end)];
  return {
    kind: 'insert',
    table: table.name,
    onConflict: isWord(tokens[end], 'on'),
    rowCount: commas.length + 1,
    withRows: (rows) => `${prefix} ${rows.map((row) => rowTexts[row]).join(', ')}${suffix}`,
  };
}

function parseUpdate(text: string, tokens: readonly Token[]): RowsForm | null {
  const table = tableAt(tokens, 1);
  if (!table || !isWord(tokens[table.next], 'set')) return null;
  const depths = computeDepths(tokens);
  const findTopLevel = (...words: string[]) =>
    tokens.findIndex((token, index) => index > table.next && depths[index] === 0 && isWord(token, ...words));
  const set = tokens.slice(table.next + 1, indexOrEnd(tokens, findTopLevel('where', 'returning')));
  if (findTopLevel('from') >= 0 || !isPlainSql(tokens, table.next)) return null;
  const setColumns = set.flatMap((token, index) => {
    const startsTarget = index === 0 || isOperator(set[index - 1], ',') || isOperator(set[index - 1], '(');
    return startsTarget && (token.kind === 'word' || token.kind === 'identifier') ? [token.value] : [];
  });
  return buildRowsForm('update', text, tokens, table, {
    strength: 'NO KEY UPDATE',
    setColumns,
    endKeywords: ['returning'],
  });
}

function parseDelete(text: string, tokens: readonly Token[]): RowsForm | null {
  const table = isWord(tokens[1], 'from') ? tableAt(tokens, 2) : null;
  if (!table || !isPlainSql(tokens, table.next)) return null;
  return buildRowsForm('delete', text, tokens, table, {
    strength: 'UPDATE',
    setColumns: [],
    endKeywords: ['returning'],
  });
}

function parseLockingRead(text: string, tokens: readonly Token[]): RowsForm | null {
  const depths = computeDepths(tokens);
  const from = tokens.findIndex((token, index) => depths[index] === 0 && isWord(token, 'from'));
  const table = from < 0 ? null : tableAt(tokens, from + 1);
  if (!table || !isPlainSql(tokens, 1)) return null;
  const lock = tokens.findIndex((token, index) => index > from && depths[index] === 0 && isWord(token, 'for'));
  const strength = lock < 0 ? null : strengthAt(tokens, lock + 1);
  const hasOneTable = lock === table.next || isWord(tokens[table.next], 'where', 'order', 'limit', 'fetch');
  // The rows that OFFSET skips are locked too.
  if (strength === null || !hasOneTable || tokens.some((token) => isWord(token, 'offset'))) return null;
  return buildRowsForm('lock', text, tokens, table, {
    strength,
    setColumns: [],
    endKeywords: ['order', 'limit', 'fetch', 'for'],
  });
}

function strengthAt(tokens: readonly Token[], at: number): LockStrength | null {
  const words = tokens.slice(at, at + 3).map(({ value }) => value.toUpperCase());
  const found = lockStrengths.toReversed().find((strength) => words.join(' ').startsWith(strength));
  const hasSecondClause = tokens.slice(at).some((token) => isWord(token, 'for'));
  return hasSecondClause ? null : (found ?? null);
}

function indexOrEnd(tokens: readonly Token[], at: number): number {
  return at < 0 ? tokens.length : at;
}

function buildRowsForm(
  kind: RowsForm['kind'],
  text: string,
  tokens: readonly Token[],
  table: { readonly name: string; readonly alias: string; readonly next: number },
  { endKeywords, ...rest }: Pick<RowsForm, 'strength' | 'setColumns'> & { readonly endKeywords: readonly string[] },
): RowsForm | null {
  const depths = computeDepths(tokens);
  const find = (...words: string[]) =>
    tokens.findIndex((token, index) => index >= table.next && depths[index] === 0 && isWord(token, ...words));
  const where = find('where');
  const end = indexOrEnd(tokens, find(...endKeywords));
  if (where >= 0 && (where > end || isWord(tokens[where + 1], 'current'))) return null;
  const textFrom = (from: number, to: number) => text.slice(tokens[from]?.start, tokens[to - 1]?.end);
  const condition = where < 0 ? null : textFrom(where + 1, end);
  const order = kind === 'lock' ? find('order') : -1;
  const orderEnd = kind === 'lock' ? indexOrEnd(tokens, find('limit', 'fetch', 'for')) : -1;
  const orderBy = order < 0 ? '' : ` ${textFrom(order, orderEnd)}`;
  const tableStart =
    kind === 'update' ? 1 : tokens.findIndex((token, index) => depths[index] === 0 && isWord(token, 'from')) + 1;
  // ORDER BY may refer to the select list, by a name or a number.
  const selectList = order >= 0 && tableStart > 2 ? `${textFrom(1, tableStart - 1)}, ` : '';
  const tableSql = textFrom(tableStart, table.next);
  const prefix = text.slice(0, tokens[(where < 0 ? end : where) - 1]?.end);
  const tail = kind === 'lock' ? orderEnd : end;
  const suffix = tail < tokens.length ? ` ${text.slice(tokens[tail]?.start)}` : '';
  return {
    kind,
    table: table.name,
    alias: table.alias,
    ...rest,
    rowsQuery: (columns) =>
      `SELECT ${selectList}${columns} FROM ${tableSql}${condition === null ? '' : ` WHERE ${condition}`}${orderBy}`,
    restrictTo: (extra, position) => {
      const rows = `${prefix} WHERE ${condition === null ? '' : `(${condition}) AND `}${extra}`;
      return `${rows}${kind === 'lock' ? ` ORDER BY ${position}` : ''}${suffix}`;
    },
  };
}

/** Drops unused parameters and renumbers the rest, because PostgreSQL cannot infer the type of an unused one. */
export function withUsedParameters(part: string, call: SessionCall): SessionCall {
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

function isAdvisory(tokens: readonly Token[]): boolean {
  const [, name, opening] = tokens;
  const functions = ['pg_advisory_xact_lock', 'pg_advisory_xact_lock_shared'];
  const closing = computeDepths(tokens).indexOf(0, 3);
  return (
    isWord(name, ...functions) && isOperator(opening, '(') && isPlainSql(tokens, 2) && closing === tokens.length - 1
  );
}
