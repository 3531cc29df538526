import type { Span, Token } from './lexer.js';
import { isOperator, isWord } from './split.js';

/** Clock functions that are written without parentheses. */
const clockWords = ['current_timestamp', 'current_date', 'current_time', 'localtimestamp', 'localtime'];

/** These return a primary's WAL position. In a database with a replica, they are replaced by a count of commits. */
export const walPositionFunctions = ['pg_current_wal_lsn', 'pg_current_wal_insert_lsn', 'pg_current_wal_flush_lsn'];

/** Functions whose results differ between runs. */
const unrepeatableFunctions = new Set([
  ...['clock_timestamp', 'statement_timestamp', 'transaction_timestamp', 'timeofday', 'pg_postmaster_start_time'],
  ...['pg_conf_load_time', 'random', 'random_normal', 'uuidv4', 'uuidv7', 'pg_backend_pid'],
  ...['uuid_generate_v1', 'uuid_generate_v1mc', 'gen_random_bytes', 'gen_salt'],
  ...walPositionFunctions,
]);
/** These have deterministic replacements, so they differ between runs only if qualified with `pg_catalog`. */
const shadowedFunctions = new Set(['now', 'gen_random_uuid']);

const clockConstants = /^\s*(?:now|today|tomorrow|yesterday)\s*$/i;
const timeTypes = ['timestamp', 'timestamptz', 'date', 'time', 'timetz'];

/** Finds tokens that make two runs differ: they read the wall clock, random numbers or the backend's identity. */
export function findUnrepeatable(tokens: readonly Token[]): Span[] {
  return tokens.filter((_, index) => isUnrepeatable(tokens, index)).map(({ start, end }) => ({ start, end }));
}

function isUnrepeatable(tokens: readonly Token[], index: number): boolean {
  const [token, previous, next] = [tokens[index], tokens[index - 1], tokens[index + 1]];
  if (!token) return false;
  if (isWord(token, ...clockWords)) return !isOperator(previous, '.');
  if (token.kind === 'string' || token.kind === 'dollar-string') {
    if (!clockConstants.test(token.value)) return false;
    const castTo = isOperator(next, '::') || isWord(next, 'as') ? tokens[index + 2] : previous;
    return isWord(castTo, ...timeTypes);
  }
  if ((token.kind !== 'word' && token.kind !== 'identifier') || !isOperator(next, '(')) return false;
  if (unrepeatableFunctions.has(token.value)) return true;
  if (token.value === 'age') return hasOneArgument(tokens, index + 1);
  return shadowedFunctions.has(token.value) && isOperator(previous, '.') && tokens[index - 2]?.value === 'pg_catalog';
}

/** Caps the search for the end of an argument, to keep the scan linear. */
const maxArgumentTokens = 200;

/** `age(x)` counts from today, `age(x, y)` does not. */
function hasOneArgument(tokens: readonly Token[], opening: number): boolean {
  let depth = 0;
  for (const token of tokens.slice(opening, opening + maxArgumentTokens)) {
    if (isOperator(token, '(') || isOperator(token, '[')) depth++;
    if (isOperator(token, ')') || isOperator(token, ']')) depth--;
    if (depth === 0) return true;
    if (depth === 1 && isOperator(token, ',')) return false;
  }
  return false;
}
