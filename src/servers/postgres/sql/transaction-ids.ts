import { functionNameAt, isString, someCodeToken } from './code.ts';
import type { Span, Token } from './lexer.ts';
import { isName } from './names.ts';
import { isOperator, isWord } from './split.ts';

/** The types that are recognized as transaction ids and renumbered for output. */
const idTypes = ['xid', 'xid8', 'pg_snapshot'];

const idFunctions =
  /^(?:txid_(?:current|snapshot|status|visible)|pg_(?:current_(?:xact|snapshot)|snapshot_|xact_|visible_in_|last_committed_xact))|^xid8?$/;

/** No table can have a column named `xmin` or `xmax`, and only the types and the system views have the other names. */
const idWords = new Set([
  'xmin',
  'xmax',
  'xid8',
  'pg_snapshot',
  'txid_snapshot',
  'backend_xid',
  'backend_xmin',
  'relfrozenxid',
  'datfrozenxid',
]);

/** Whether `text` may read, compare or store transaction ids. */
export function usesTransactionIds(text: string): boolean {
  return (
    /xid|xact|snapshot|xmin|xmax/i.test(text) &&
    someCodeToken(text, (tokens, index) => {
      const token = tokens[index];
      if (!token || isString(token)) return false;
      if (idWords.has(token.value) || idFunctions.test(functionNameAt(tokens, index))) return true;
      return token.value === 'xid' && isTypeAt(tokens, index);
    })
  );
}

/** Whether `text` may read what became of earlier transactions: their status, or which of them wrote or locked a row. */
export function readsTransactionHistory(text: string): boolean {
  return someCodeToken(
    text,
    (tokens, index) => isWord(tokens[index], 'xmin', 'xmax') || functionNameAt(tokens, index) === 'pg_xact_status',
  );
}

/** Distinguishes a type from a column of the same name: `1::xid`, `xid '1'`, `CAST(1 AS xid)`, `(id int, seen xid)`. */
function isTypeAt(tokens: readonly Token[], index: number): boolean {
  const typeStart = tokens[index - 2]?.value === 'pg_catalog' ? index - 2 : index;
  const beforePrevious = tokens[typeStart - 2];
  const previous = tokens[typeStart - 1];
  const next = tokens[index + 1];
  if (isOperator(previous, '::') || isString(next) || isWord(previous, 'returns', 'setof')) return true;
  if (isWord(previous, 'as')) return isOperator(next, ')') || isOperator(next, '[') || isWord(tokens[1], 'domain');
  const startsDeclaration =
    ['(', ',', ';'].some((mark) => isOperator(beforePrevious, mark)) ||
    isWord(beforePrevious, 'add', 'column', 'exists', 'declare');
  if (isWord(previous, 'select', 'not', 'distinct')) return false;
  return isWord(previous, 'type') || (startsDeclaration && isName(previous));
}

/**
 * Whether the expression from `index` up to `end` (exclusive) is cast to a type other than an id type, so that it
 * cannot be renumbered: `x::text`, `t.x::text`, `CAST(x AS text)`.
 */
export function losesIdType(tokens: readonly Token[], index: number, end: number): boolean {
  const [cast, first, second] = tokens.slice(end, end + 3);
  const expressionStart = isOperator(tokens[index - 1], '.') ? index - 2 : index;
  const inCast =
    isOperator(tokens[expressionStart - 1], '(') && isWord(tokens[expressionStart - 2], 'cast') && isWord(cast, 'as');
  if (!isOperator(cast, '::') && !inCast) return false;
  const type = isWord(first, 'pg_catalog') && isOperator(second, '.') ? tokens[end + 3] : first;
  return !isWord(type, ...idTypes);
}

/** The names of the columns that a definition declares with an id type. */
export function idColumnsIn(definition: readonly Token[]): string[] {
  const tokens = definition.filter(({ kind }) => kind !== 'comment');
  return tokens.flatMap((token, index) => {
    const before = tokens[index - 1];
    return isWord(token, ...idTypes) && isName(before) && !isWord(before, 'as', 'type') ? [before.value] : [];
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
