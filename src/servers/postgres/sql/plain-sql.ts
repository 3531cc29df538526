import type { Token } from './lexer.js';
import { isOperator, isWord } from './split.js';

/** "Plain" functions depend only on their arguments, the virtual clock or the deterministic UUID sequence. */
const plainFunctions = [
  ...['now', 'gen_random_uuid', 'coalesce', 'nullif', 'greatest', 'least', 'lower', 'upper', 'length', 'concat', 'md5'],
  ...['abs', 'round', 'to_jsonb', 'to_json', 'jsonb_build_object', 'json_build_object', 'jsonb_build_array', 'left'],
  ...['right', 'trim', 'replace', 'make_interval', 'date_trunc', 'to_char', 'jsonb_set', 'array_append'],
  ...['hashtext', 'hashtextextended'],
  // Clocks. A retry runs at the time of the first attempt.
  ...['current_timestamp', 'current_time', 'localtimestamp', 'localtime', 'transaction_timestamp'],
  ...['statement_timestamp', 'clock_timestamp', 'timeofday', 'age'],
  // Dates and times.
  ...['extract', 'date_part', 'date_bin', 'date', 'timezone', 'to_timestamp', 'to_date', 'make_date'],
  ...['make_time', 'make_timestamp', 'make_timestamptz', 'date_add', 'date_subtract', 'isfinite'],
  // Numbers.
  ...['floor', 'ceil', 'ceiling', 'trunc', 'mod', 'div', 'power', 'pow', 'sqrt', 'exp', 'ln', 'sign', 'to_number'],
  // Strings.
  ...['substring', 'substr', 'position', 'strpos', 'overlay', 'btrim', 'ltrim', 'rtrim', 'lpad', 'rpad', 'split_part'],
  ...['concat_ws', 'format', 'char_length', 'octet_length', 'starts_with', 'regexp_replace', 'translate', 'initcap'],
  ...['repeat', 'reverse', 'to_hex', 'encode', 'decode', 'convert_to', 'convert_from', 'sha256', 'sha512'],
  // JSON and arrays.
  ...['json_build_array', 'json_extract_path', 'json_extract_path_text', 'jsonb_extract_path', 'jsonb_typeof'],
  ...['jsonb_extract_path_text', 'jsonb_strip_nulls', 'jsonb_array_length', 'row_to_json', 'array_length'],
  ...['cardinality', 'array_cat', 'array_remove', 'array_to_string', 'string_to_array'],
];

/** Keywords and type names that may precede a parenthesis without being a function call. */
const nonCallWords = [
  ...['values', 'conflict', 'in', 'and', 'or', 'not', 'where', 'set', 'any', 'all', 'some', 'returning', 'as', 'row'],
  ...['array', 'case', 'when', 'then', 'else', 'is', 'like', 'between', 'cast', 'by', 'limit', 'from', 'select'],
  ...['varchar', 'char', 'numeric', 'decimal', 'timestamptz', 'timestamp', 'interval', 'time', 'bit', 'excluded'],
  ...['exists', 'filter', 'over', 'using', 'on', 'join', 'lateral', 'having', 'character', 'varying', 'zone'],
  ...['timetz', 'float'],
];

/** Keywords that make a statement depend on more than single rows of one table. */
const multiRowKeywords = [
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

/** Whether the tokens from `start` on call only plain functions and stay within one table. */
export function isPlainSql(tokens: readonly Token[], start: number): boolean {
  return tokens.every((token, index) => {
    if (index < start) return true;
    if (isWord(token, 'with') && isWord(tokens[index + 1], 'time') && isWord(tokens[index + 2], 'zone')) return true;
    if (isWord(token, ...multiRowKeywords)) return false;
    if (!isOperator(token, '(') || index === start) return true;
    return isPlainCall(tokens[index - 1]);
  });
}

/** Whether `name` followed by a parenthesis is either a call of a plain function or not a call at all. */
function isPlainCall(name: Token | undefined): boolean {
  if (name?.kind === 'word') return plainFunctions.includes(name.value) || nonCallWords.includes(name.value);
  return name?.kind !== 'identifier';
}
