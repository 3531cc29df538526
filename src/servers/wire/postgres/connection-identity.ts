// A session's real role, database and process id belong to the simulator, and differ from those that the client
// connected with. Queries that return these values, and catalog queries that filter by them, are rewritten to use the
// client's. SQL that stores them or compares them with stored rows keeps the real values, because defaults and triggers
// use those too.

import type { Span, Token } from '../../postgres/sql/lexer.ts';
import { createWordFilter, indexOfPhrase } from '../../postgres/sql/phrases.ts';
import { identifier, literal } from '../../postgres/sql/quote.ts';
import { isOperator, isWord, splitStatements } from '../../postgres/sql/split.ts';
import { bracketsAt, listLevels, toTree } from '../../postgres/sql/tree.ts';

export interface ConnectionIdentity {
  readonly user: string;
  readonly database: string;
  readonly processId: number;
}

type NameKind = keyof ConnectionIdentity;

interface Edit extends Span {
  readonly text: string;
}

const keywords = new Map<string, NameKind>([
  ...['current_user', 'session_user', 'current_role', 'user'].map((word) => [word, 'user'] as const),
  ['current_catalog', 'database'],
]);
const functions = new Map<string, NameKind>([
  ['current_database', 'database'],
  ['pg_backend_pid', 'processId'],
]);
const realSql = { user: 'current_user', database: 'current_database()', processId: 'pg_backend_pid()' };

/** The catalog columns that hold each name, and the relations with those columns. */
const catalogColumns: readonly { readonly kind: NameKind; readonly column: RegExp; readonly relation: RegExp }[] = [
  { kind: 'database', column: /^(?:\w+_catalog|catalog_name)$/, relation: /^information_schema$/ },
  { kind: 'database', column: /^datname$/, relation: /^pg_(?:database|stat_\w+)$/ },
  { kind: 'user', column: /^(?:rolname|usename)$/, relation: /^pg_(?:roles|user|stat_activity)$/ },
  { kind: 'processId', column: /^pid$/, relation: /^pg_(?:locks|stat_\w+)$/ },
];

/** Functions that look a name up in the catalog, and therefore need the real one. */
const catalogFunction = /^(?:pg_|has_|to_reg)/;
const mayUseNames = createWordFilter('*user* *role* *catalog* current_database pg_* authorization');

export function withConnectionNames(text: string, names: ConnectionIdentity): string {
  const tokens = mayUseNames(text) ? (splitStatements(text)[0]?.tokens ?? []) : [];
  const [first] = tokens;
  let edits: Edit[] = [];
  if (isWord(first, 'set')) edits = findOwnRoleEdits(tokens, names.user);
  if (isWord(first, 'select', 'values')) edits = findResultEdits(tokens, names);
  if (isWord(first, 'select', 'with') && hasFromClause(tokens)) edits.push(...findFilterEdits(tokens, names));
  let edited = '';
  let copiedUpTo = 0;
  for (const edit of edits.toSorted((one, other) => one.start - other.start)) {
    edited += text.slice(copiedUpTo, edit.start) + edit.text;
    copiedUpTo = edit.end;
  }
  return edited + text.slice(copiedUpTo);
}

/** Switching to the connection's own user changes nothing. */
function findOwnRoleEdits(tokens: readonly Token[], user: string): Edit[] {
  const [keyword, last] = tokens.slice(-2);
  if (last?.value !== user || !isWord(keyword, 'role', 'authorization')) return [];
  return [{ ...last, text: isWord(keyword, 'role') ? 'NONE' : 'DEFAULT' }];
}

/**
 * Replaces names that are only returned to the client: every occurrence in a query without tables, and otherwise only
 * whole result columns.
 */
function findResultEdits(tokens: readonly Token[], names: ConnectionIdentity): Edit[] {
  const readsTables = hasFromClause(tokens);
  const tree = toTree(tokens);
  const listEnd = indexOfPhrase(tree, 'from|union|intersect|except');
  const selectList = new Set(listEnd < 0 ? tree : tree.slice(0, listEnd));
  const lookups = tokens.flatMap(
    ({ value }, index) => (catalogFunction.test(value) && bracketsAt(tokens, index + 1)) || [],
  );
  return tokens.flatMap((token, index) => {
    const match = matchNameAt(tokens, index);
    if (!match) return [];
    const before = tokens[match.first - 1];
    const after = tokens[match.last + 1];
    const castType = tokens[match.last + 2];
    const startsItem = selectList.has(token) && (isWord(before, 'select') || isOperator(before, ','));
    const endsItem = isOperator(after, ',') || isOperator(after, '::') || isWord(after, 'as', 'from');
    const isLookedUp =
      lookups.some(({ start, end }) => start < token.start && token.start < end) || isWord(castType, 'regrole');
    const isWholeColumn = startsItem && endsItem;
    if (isLookedUp || (readsTables && !isWholeColumn)) return [];
    // A subquery preserves its column name, even through a cast.
    const text = `(SELECT ${nameLiteralSql(match.kind, names)} AS ${identifier(token.value)})`;
    return [{ start: tokens[match.first]?.start ?? 0, end: tokens[match.last]?.end ?? 0, text }];
  });
}

/** Maps the connection's name to the real name in conditions such as `table_catalog = $1`. */
function findFilterEdits(tokens: readonly Token[], names: ConnectionIdentity): Edit[] {
  const columns = catalogColumns.filter(({ relation }) => tokens.some(({ value }) => relation.test(value)));
  return tokens.flatMap((token, index) => {
    const match = matchNameAt(tokens, index);
    const kind = match?.kind ?? columns.find(({ column }) => column.test(token.value))?.kind;
    const operatorIndex = (match?.last ?? index) + 1;
    const value = tokens[operatorIndex + 1];
    const isValue = value?.kind === 'parameter' || value?.kind === 'string' || value?.kind === 'number';
    if (!kind || !isValue || !isOperator(tokens[operatorIndex], '=')) return [];
    const castValue = `${value.text}::${typeOf(kind)}`;
    const text = `(CASE ${castValue} WHEN ${nameLiteralSql(kind, names)} THEN ${realSql[kind]} ELSE ${castValue} END)`;
    return [{ ...value, text }];
  });
}

/** Matches a keyword or function call at `index` that returns one of the names, and returns its token range. */
function matchNameAt(tokens: readonly Token[], index: number): { kind: NameKind; first: number; last: number } | null {
  const token = tokens[index];
  const before = tokens[index - 1];
  if (token?.kind !== 'word' || isWord(before, 'as')) return null;
  const isQualified = isOperator(before, '.');
  const keyword = keywords.get(token.value);
  if (keyword) return isQualified ? null : { kind: keyword, first: index, last: index };
  const kind = functions.get(token.value);
  if (!kind || !isOperator(tokens[index + 1], '(') || !isOperator(tokens[index + 2], ')')) return null;
  if (isQualified && tokens[index - 2]?.value !== 'pg_catalog') return null;
  return { kind, first: isQualified ? index - 2 : index, last: index + 2 };
}

/** FROM also occurs in IS DISTINCT FROM and in calls such as EXTRACT. */
function hasFromClause(tokens: readonly Token[]): boolean {
  const hasOwnFrom = (nodes: readonly Token[]) =>
    indexOfPhrase(nodes, 'select') >= 0 &&
    nodes.some((node, index) => isWord(node, 'from') && !isWord(nodes[index - 1], 'distinct'));
  return indexOfPhrase(tokens, 'table') >= 0 || listLevels(toTree(tokens)).some(hasOwnFrom);
}

function typeOf(kind: NameKind): string {
  return kind === 'processId' ? 'int4' : 'name';
}

function nameLiteralSql(kind: NameKind, names: ConnectionIdentity): string {
  return `${literal(String(names[kind]))}::${typeOf(kind)}`;
}
