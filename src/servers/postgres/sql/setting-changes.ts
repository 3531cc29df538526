// Conservative checks for SQL that changes settings, also in function bodies.

import { findBodies, functionNameAt, isDynamicSql, someCodeToken } from './code.ts';
import type { Token } from './lexer.ts';
import { createWordFilter } from './phrases.ts';
import { isOperator, isWord } from './split.ts';

type Check = (tokens: readonly Token[], index: number, isBody: boolean) => boolean;

/** Whether a command can start at `index`, in SQL or in PL/pgSQL. */
function startsCommand(tokens: readonly Token[], index: number): boolean {
  const previous = tokens[index - 1];
  return !previous || isOperator(previous, ';') || isWord(previous, 'begin', 'then', 'else', 'loop');
}

/**
 * Returns the index of the setting name if a SET or RESET starts at `index`. Returns -1 otherwise, including for the
 * SET clause of an UPDATE.
 */
export function settingAt(tokens: readonly Token[], index: number): number {
  if (!isWord(tokens[index], 'set', 'reset')) return -1;
  const isClause =
    isWord(tokens[0], 'create', 'alter') &&
    tokens.slice(1, 4).some((token) => isWord(token, 'function', 'procedure', 'routine'));
  if (!isClause && !startsCommand(tokens, index)) return -1;
  const hasScopeWord = isWord(tokens[index + 1], 'local', 'session') && !isOperator(tokens[index + 2], '.');
  return index + (hasScopeWord ? 2 : 1);
}

const runsDynamicSql: Check = (tokens, index, isBody) => isDynamicSql(tokens, index) && (isBody || index === 0);

/** An `E'...'` or `U&'...'` string that contains a backslash. */
const stringWithEscapes = /^[eu].*\\/is;

/** The lexer cannot read a body that is split into several strings, or that has escapes. */
const hasUnreadableBody: Check = (tokens, index) => {
  if (index !== 0) return false;
  const bodyParts = findBodies(tokens);
  return bodyParts.length > 1 || bodyParts.some(({ text }) => stringWithEscapes.test(text));
};

const mayBecomeSuperuser: Check = (tokens, index, isBody) => {
  if (isWord(tokens[index], 'session') && isWord(tokens[index + 1], 'authorization')) return true;
  const nameIndex = callsSetConfig(tokens, index, isBody) ? index + 2 : settingAt(tokens, index);
  return tokens[nameIndex]?.value.toLowerCase() === 'session_authorization';
};

/** These built-in functions run a query that they get as text. */
const callsQueryFunction: Check = (tokens, index) =>
  /^ts_(?:stat|rewrite)$|_to_xml/.test(functionNameAt(tokens, index));

const callsSetConfig: Check = (tokens, index) => functionNameAt(tokens, index) === 'set_config';

/** SQL that may set a custom setting, that is, one with a dot in its name. */
const setsCustomSetting: Check = (tokens, index, isBody) => {
  if (callsSetConfig(tokens, index, isBody)) {
    const hasPlainName = /^'\w+'$/.test(tokens[index + 2]?.text ?? '') && isOperator(tokens[index + 3], ',');
    return !hasPlainName;
  }
  const nameIndex = settingAt(tokens, index);
  if (nameIndex < 0) return false;
  // A Unicode escape in a quoted name could stand for a dot.
  const mayContainDot = /^u&|\./i.test(tokens[nameIndex]?.text ?? '');
  return mayContainDot || isOperator(tokens[nameIndex + 1], '.');
};

/** SQL that changes roles or privileges, which outlive the schemas of the databases. */
const changesRoles: Check = (tokens, index) =>
  (isWord(tokens[index], 'alter') && isWord(tokens[index + 1], 'role', 'user', 'default')) ||
  (isWord(tokens[index], 'drop', 'reassign') && isWord(tokens[index + 1], 'owned'));

/** A quick filter, because every statement of a session is checked. */
const mayConcernSettings = /set|execute|do|create|session|ts_|_to_xml|alter|owned/i;

function matchesAnyCheck(text: string, checks: readonly Check[]): boolean {
  return (
    mayConcernSettings.test(text) &&
    someCodeToken(text, (tokens, index, isBody) => checks.some((check) => check(tokens, index, isBody)))
  );
}

/** Whether a statement or definition may change the server in a way that a reset cannot undo; true if in doubt. */
export function mayChangeServer(text: string): boolean {
  return matchesAnyCheck(text, [
    runsDynamicSql,
    hasUnreadableBody,
    mayBecomeSuperuser,
    callsQueryFunction,
    changesRoles,
  ]);
}

/** Once set, a custom setting reads as empty for the life of the backend, but it is undefined in a new one. */
export function maySetCustomSetting(text: string): boolean {
  return matchesAnyCheck(text, [setsCustomSetting]);
}

const mentionsSynchronousCommit = createWordFilter('synchronous_commit');

/** It may use SET or `set_config`. */
export function turnsOffSynchronousCommit(text: string): boolean {
  const turnsOff: Check = (tokens, index) =>
    tokens[index]?.value === 'synchronous_commit' &&
    ['off', 'false', 'no', '0'].includes(tokens[index + 2]?.value.toLowerCase() ?? '');
  return mentionsSynchronousCommit(text) && someCodeToken(text, turnsOff);
}
