import type { Token } from './lexer.js';
import { isOperator, isWord } from './split.js';

/** Functions that depend on their arguments alone, or on the clock that stands still. */
const plainFunctions = [
  ...['now', 'gen_random_uuid', 'coalesce', 'nullif', 'greatest', 'least', 'lower', 'upper', 'length', 'concat', 'md5'],
  ...['abs', 'round', 'to_jsonb', 'to_json', 'jsonb_build_object', 'json_build_object', 'jsonb_build_array', 'left'],
  ...['right', 'trim', 'replace', 'make_interval', 'date_trunc', 'to_char', 'jsonb_set', 'array_append'],
  ...['hashtext', 'hashtextextended'],
];

/** Functions of several rows, which depend on these alone. */
const aggregates = [
  ...['count', 'sum', 'min', 'max', 'avg', 'bool_and', 'bool_or', 'every', 'string_agg', 'array_agg', 'json_agg'],
  ...['jsonb_agg', 'row_number', 'rank', 'lag', 'lead', 'generate_series', 'unnest', 'jsonb_array_elements'],
];

/** Words before a parenthesis that call nothing: of the grammar, and types with a length. */
const beforeParenthesis = [
  ...['values', 'conflict', 'in', 'and', 'or', 'not', 'where', 'set', 'any', 'all', 'some', 'returning', 'as', 'row'],
  ...['array', 'case', 'when', 'then', 'else', 'is', 'like', 'between', 'cast', 'by', 'limit', 'from', 'select'],
  ...['varchar', 'char', 'numeric', 'decimal', 'timestamptz', 'timestamp', 'interval', 'time', 'bit', 'excluded'],
  ...['exists', 'filter', 'over', 'using', 'on', 'join', 'lateral', 'having'],
];

/** Words with which a statement looks at more than the rows of its one table. */
const beyond = [
  'select',
  'with',
  'using',
  'join',
  'union',
  'intersect',
  'except',
  'group',
  'having',
  'distinct',
  'window',
];

/**
 * Whether every call from `start` on is of a plain function, and nothing looks beyond the table; of a query of its own, whether
 * nothing locks rows.
 */
export function isPlain(tokens: readonly Token[], start: number, isQuery = false): boolean {
  return tokens.every((token, index) => {
    if (index < start) return true;
    if (isQuery && isWord(token, 'for') && isWord(tokens[index + 1], 'update', 'share', 'no', 'key')) return false;
    if (!isQuery && isWord(token, ...beyond)) return false;
    if (!isOperator(token, '(') || index === start) return true;
    const name = tokens[index - 1];
    return isPlainCall(name) || (isQuery && isWord(name, ...aggregates));
  });
}

/** Whether a parenthesis behind `name` begins no call, or that of a plain function. */
export function isPlainCall(name: Token | undefined): boolean {
  if (name?.kind === 'word') return plainFunctions.includes(name.value) || beforeParenthesis.includes(name.value);
  return name?.kind !== 'identifier';
}
