import type { Span, Token } from './lexer.js';
import { isOperator, isWord } from './split.js';

/** The types that are recognised as transaction ids and renumbered for output. */
const idTypes = ['xid', 'xid8', 'pg_snapshot'];

/**
 * Whether the expression from `index` up to `end` (exclusive) is cast to a type other than an id type, so that it
 * cannot be renumbered: `x::text`, `t.x::text`, `CAST(x AS text)`.
 */
export function losesIdType(tokens: readonly Token[], index: number, end: number): boolean {
  const [cast, first, second] = tokens.slice(end, end + 3);
  const begin = isOperator(tokens[index - 1], '.') ? index - 2 : index;
  const inCast = isOperator(tokens[begin - 1], '(') && isWord(tokens[begin - 2], 'cast') && isWord(cast, 'as');
  if (!isOperator(cast, '::') && !inCast) return false;
  const type = isWord(first, 'pg_catalog') && isOperator(second, '.') ? tokens[end + 3] : first;
  return !isWord(type, ...idTypes);
}

/** The names of the columns that a definition declares with an id type. */
export function idColumnsIn(definition: readonly Token[]): string[] {
  const tokens = definition.filter(({ kind }) => kind !== 'comment');
  return tokens.flatMap((token, index) => {
    const before = tokens[index - 1];
    const isName = before?.kind === 'word' || before?.kind === 'identifier';
    return isWord(token, ...idTypes) && isName && !isWord(before, 'as', 'type') ? [before.value] : [];
  });
}

/** Finds the places where a statement casts one of `columns` to a type other than an id type. */
export function findIdCasts(statement: readonly Token[], columns: ReadonlySet<string>): Span[] {
  const tokens = statement.filter(({ kind }) => kind !== 'comment');
  return tokens.filter(
    ({ kind, value }, index) =>
      (kind === 'word' || kind === 'identifier') && columns.has(value) && losesIdType(tokens, index, index + 1),
  );
}
