import type { Span, Token } from './lexer.js';
import { isOperator, isWord } from './split.js';

/** Values of these types are known for ids, and numbered anew when they are printed. */
const idTypes = ['xid', 'xid8', 'pg_snapshot'];

/**
 * Whether what stands from `index` to before `end` is cast to a type that hides ids: `x::text`, `CAST(x AS text)`, also behind the
 * name of its table.
 */
export function isCastAway(tokens: readonly Token[], index: number, end: number): boolean {
  const [cast, first, second] = tokens.slice(end, end + 3);
  const begin = isOperator(tokens[index - 1], '.') ? index - 2 : index;
  const inCast = isOperator(tokens[begin - 1], '(') && isWord(tokens[begin - 2], 'cast') && isWord(cast, 'as');
  if (!isOperator(cast, '::') && !inCast) return false;
  const type = isWord(first, 'pg_catalog') && isOperator(second, '.') ? tokens[end + 3] : first;
  return !isWord(type, ...idTypes);
}

/** The names of the columns of a schema that hold ids, as far as its words tell. */
export function idColumnsIn(definition: readonly Token[]): string[] {
  const tokens = definition.filter(({ kind }) => kind !== 'comment');
  return tokens.flatMap((token, index) => {
    const before = tokens[index - 1];
    const isName = before?.kind === 'word' || before?.kind === 'identifier';
    return isWord(token, ...idTypes) && isName && !isWord(before, 'as', 'type') ? [before.value] : [];
  });
}

/** Where a statement casts one of `columns` to a type that hides that it is an id. */
export function plainIdsIn(statement: readonly Token[], columns: ReadonlySet<string>): Span[] {
  const tokens = statement.filter(({ kind }) => kind !== 'comment');
  return tokens.filter(
    ({ kind, value }, index) =>
      (kind === 'word' || kind === 'identifier') && columns.has(value) && isCastAway(tokens, index, index + 1),
  );
}
