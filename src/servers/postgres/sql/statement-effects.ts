// What a statement may do besides what its reply shows. Every answer is conservative: a wrong "may" only costs time.

import { functionNameAt, isDynamicSql, someCodeToken } from './code.ts';
import type { Token } from './lexer.ts';
import { consistsOf } from './phrases.ts';
import { settingAt } from './setting-changes.ts';
import { isOperator, isWord, splitStatements } from './split.ts';
import { cacheByText } from './text-cache.ts';
import { bracketsAt, listItems } from './tree.ts';

export interface StatementEffects {
  /** Whether it only reads, writes and locks rows, unless the database has functions. */
  readonly isPlain: boolean;
  /**
   * Whether it may leave state that later replies depend on, and that the session's statements do not determine: a
   * cursor, a change of snapshots that no reply shows, or anything that outlasts the transaction.
   */
  readonly mayLeaveSessionState: boolean;
  /** Whether it is one call of a session lock function, whose effect follows from its text and its reply. */
  readonly isLoneLockCall: boolean;
  /** Whether it has taken the snapshot of its transaction if it succeeds. */
  readonly takesSnapshot: boolean;
  /** The custom settings that it sets for its transaction. Afterwards, each is empty rather than undefined. */
  readonly localSettings: readonly string[];
  /** Whether it may take a value from a sequence, unless the database has functions. */
  readonly mayUseCounter: boolean;
  readonly mayLockRows: boolean;
  readonly mayNotify: boolean;
  /** Whether it writes nothing, or only values that it contains. Other writes depend on when they ran. */
  readonly hasFixedWrites: boolean;
  readonly setsSavepoint: boolean;
  /** Whether PostgreSQL may reject it after the transaction's first query. */
  readonly maySetModes: boolean;
}

const dataKeywords = ['select', 'with', 'values', 'table', 'insert', 'update', 'delete', 'merge'];
const sessionKeywords = ['declare', 'prepare', 'execute', 'deallocate', 'discard', 'load'];

const sessionLockFunction = /^pg_(?:try_)?advisory_(?:un)?lock/;
const sideEffectFunction = /^(?:set_config|pg_notify)$|advisory/;
const counterFunction = /^(?:nextval|setval)$|uuid|seeded_/;
const hashFunction = /^(?:hashtext|md5|concat)/;

/** Also works for a database definition, whose function bodies it inspects. */
export const effectsOf = cacheByText(analyze, Number.POSITIVE_INFINITY);

function analyze(text: string): StatementEffects {
  const firstWord = splitStatements(text)[0]?.tokens.find((token) => !isOperator(token, '('));
  const hasWord = (...words: string[]) =>
    someCodeToken(text, (tokens, tokenIndex) => isWord(tokens[tokenIndex], ...words));
  const callsFunction = (name: RegExp) =>
    someCodeToken(text, (tokens, tokenIndex) => name.test(functionNameAt(tokens, tokenIndex)));
  const runsCode = isWord(firstWord, 'do', 'call', 'execute', 'fetch', 'move', 'explain');
  const isLoneLockCall = isLoneSessionLockCall(text);
  const isControl = isWord(firstWord, 'begin', 'start', 'set', 'commit', 'end', 'rollback', 'abort');
  const changesSnapshot = isControl && splitStatements(text).length === 1 && hasWord('chain', 'deferrable');
  const mayLeaveSessionState = changesSnapshot || (!isLoneLockCall && someCodeToken(text, leavesSessionState));
  const computesRows = hasWord('update', 'delete', 'merge') || (hasWord('insert') && hasWord('select', 'table'));
  return {
    isPlain: isWord(firstWord, ...dataKeywords) && !mayLeaveSessionState && !callsFunction(sideEffectFunction),
    mayLeaveSessionState,
    isLoneLockCall,
    takesSnapshot: isWord(firstWord, ...dataKeywords),
    localSettings: listCustomLocalSettings(text),
    mayUseCounter: runsCode || hasWord('insert', 'merge', 'default') || callsFunction(counterFunction),
    mayLockRows: runsCode || hasWord('update', 'delete', 'merge', 'share') || !isLoneInsertOrLock(text),
    mayNotify: /notify|\bexecute\b(?! (?:function|procedure))/i.test(text),
    hasFixedWrites: !runsCode && (!computesRows || isWord(firstWord, 'select')),
    setsSavepoint: isWord(firstWord, 'savepoint'),
    maySetModes: isWord(firstWord, 'begin', 'start', 'set', 'reset') || callsFunction(/^set_config$/),
  };
}

/** A custom setting has a dot in its name. */
function listCustomLocalSettings(text: string): string[] {
  const names = new Set<string>();
  someCodeToken(text, (tokens, tokenIndex) => {
    const name = localSettingAt(tokens, tokenIndex);
    if (name?.includes('.')) names.add(name);
    // Visit every token.
    return false;
  });
  return [...names];
}

/** Whether the statement reads no rows before its wait: an INSERT without a query, a LOCK or an advisory lock. */
function isLoneInsertOrLock(text: string): boolean {
  const tokens = splitStatements(text)[0]?.tokens ?? [];
  if (tokens.some((token) => isWord(token, 'from'))) return false;
  return isWord(tokens[0], 'insert', 'lock') || functionNameAt(tokens, 1).startsWith('pg_advisory');
}

/** `SELECT pg_advisory_lock(...)`, whose arguments use only values and hash functions. */
function isLoneSessionLockCall(text: string): boolean {
  const [statement, secondStatement] = splitStatements(text);
  const tokens = statement?.tokens ?? [];
  const [call, ...innerCalls] = tokens.flatMap((_, tokenIndex) => functionNameAt(tokens, tokenIndex) || []);
  if (secondStatement || !isWord(tokens[0], 'select') || call !== tokens[1]?.value) return false;
  const hasQuery = tokens.slice(1).some((token) => isWord(token, 'select', 'from', 'where', 'table', 'case', 'limit'));
  return sessionLockFunction.test(call ?? '') && !hasQuery && innerCalls.every((name) => hashFunction.test(name));
}

function leavesSessionState(tokens: readonly Token[], tokenIndex: number, isBody: boolean): boolean {
  if (isBody && (isDynamicSql(tokens, tokenIndex) || isWord(tokens[tokenIndex], 'open', 'prepare'))) return true;
  if (!isBody && tokenIndex === 0 && isWord(tokens[tokenIndex], ...sessionKeywords)) return true;
  const calledFunction = functionNameAt(tokens, tokenIndex);
  if (sessionLockFunction.test(calledFunction) || calledFunction === 'setseed') return true;
  if (calledFunction === 'set_config') return localSettingAt(tokens, tokenIndex) === null;
  if (settingAt(tokens, tokenIndex) < 0) return false;
  // A function's SET clause ends with the call. In a body, SET TRANSACTION follows a COMMIT that no reply shows.
  const [wordAfterSet, nextToken] = tokens.slice(tokenIndex + 1, tokenIndex + 3);
  const isSetClause = !isBody && tokenIndex > 0;
  if (isSetClause) return isOperator(nextToken, '.');
  if (isWord(wordAfterSet, 'local', 'constraints')) return false;
  return isBody || !isWord(wordAfterSet, 'transaction');
}

/** The name in `SET LOCAL name` or `set_config('name', ..., true)`, if one starts at `tokenIndex`. */
function localSettingAt(tokens: readonly Token[], tokenIndex: number): string | null {
  // Two tokens precede the name in both forms: SET and LOCAL, or the function and its parenthesis.
  const nameStart = tokenIndex + 2;
  const isSetLocal = settingAt(tokens, tokenIndex) === nameStart && isWord(tokens[tokenIndex + 1], 'local');
  if (isSetLocal) {
    const assignment = tokens.findIndex(
      (token, index) => index > tokenIndex && (isWord(token, 'to') || isOperator(token, '=')),
    );
    const nameParts = tokens.slice(nameStart, assignment < 0 ? nameStart + 1 : assignment);
    return nameParts.map(({ value }) => value.toLowerCase()).join('');
  }
  if (functionNameAt(tokens, tokenIndex) !== 'set_config') return null;
  const [name = [], , isLocal = []] = listItems(bracketsAt(tokens, tokenIndex + 1));
  return consistsOf(name, '<string>') && consistsOf(isLocal, 'true') ? (name[0]?.value.toLowerCase() ?? null) : null;
}

/** Whether a definition has functions or rules, which can write or lock without the calling statement showing it. */
export function definesCode(definition: string): boolean {
  // The object type is within the three words after CREATE, as in CREATE OR REPLACE FUNCTION.
  return splitStatements(definition).some(
    ({ tokens }) =>
      isWord(tokens[0], 'do') || tokens.slice(1, 4).some((token) => isWord(token, 'function', 'procedure', 'rule')),
  );
}

/** The words of a statement that consists only of keywords and commas; empty for any other statement. */
function keywordsOf(text: string): string {
  const [statement, secondStatement] = splitStatements(text);
  if (!statement || secondStatement || statement.tokens.some((token) => token.kind !== 'word' && token.text !== ','))
    return '';
  return statement.tokens.map(({ value }) => value).join(' ');
}

const modePattern =
  '(?:isolation level (?:serializable|repeatable read|read (?:un)?committed)|read (?:only|write)|(?:not )?deferrable)';
const modeListPattern = `${modePattern}(?:(?: ,)? ${modePattern})*`;

/** The statements whose reply is known without PostgreSQL if the transaction has done nothing, by command tag. */
const emptyTransactionCommands = Object.entries({
  BEGIN: new RegExp(`^begin(?: work| transaction)?(?: ${modeListPattern})?$`),
  'START TRANSACTION': new RegExp(`^start transaction(?: ${modeListPattern})?$`),
  SET: new RegExp(`^set transaction ${modeListPattern}$`),
  COMMIT: /^(?:commit|end)(?: work| transaction)?$/,
  ROLLBACK: /^(?:rollback|abort)(?: work| transaction)?$/,
});

/** The command tag of a valid BEGIN, SET TRANSACTION, COMMIT or ROLLBACK; null for any other statement. */
export function transactionCommandOf(text: string): string | null {
  const keywords = keywordsOf(text);
  for (const [tag, pattern] of emptyTransactionCommands) if (pattern.test(keywords)) return tag;
  return null;
}
