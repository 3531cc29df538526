// Detects unsupported SQL before it runs: statements that would outlive the scenario, reach outside its database or
// make runs differ.

import { SESSION_STATE_CODES, type UnsupportedSqlCode } from '../../../common/model/unsupported-sql.ts';
import { functionNameAt } from './code.ts';
import { extensionBundles, parseCreateExtension } from './extensions.ts';
import type { Span, Token } from './lexer.ts';
import { findPathSetting } from './path-setting.ts';
import { isOperator, isWord, type StatementTokens } from './split.ts';
import { losesIdType } from './transaction-ids.ts';

export interface UnsupportedSql extends Span {
  readonly code: UnsupportedSqlCode;
  /** The offending words, such as `CREATE TABLE` or `pg_sleep`. */
  readonly words: string;
}

/** Where a statement occurs: in a scenario step, in an invariant or in a database definition. */
export type SqlContext = 'step' | 'invariant' | 'definition';

/** The codes that do not apply in `context`. */
export function codesAllowedIn(context: SqlContext): readonly UnsupportedSqlCode[] {
  return context === 'invariant' ? [] : [...SESSION_STATE_CODES, 'notification'];
}

const codeByFirstWord = new Map<string, UnsupportedSqlCode>([
  ...['listen', 'notify', 'unlisten'].map(pairWith('notification')),
  ...['execute', 'deallocate'].map(pairWith('prepared-statement')),
  ...['vacuum', 'cluster', 'checkpoint', 'reindex', 'analyze', 'analyse'].map(pairWith('maintenance')),
  ['copy', 'copy'],
  ['load', 'library'],
  ['discard', 'session-setting'],
  ['reassign', 'role'],
]);

const schemaWords = ['create', 'alter', 'drop', 'comment', 'grant', 'revoke', 'refresh', 'security', 'import'];

/** Kinds of object that cannot be created, altered or dropped, except for schemas in a definition. */
const codeByObject = new Map<string, UnsupportedSqlCode>([
  ...['role', 'user', 'group', 'default', 'owned'].map(pairWith('role')),
  ...['database', 'tablespace', 'system', 'server', 'subscription'].map(pairWith('server')),
  ...['publication', 'language', 'foreign', 'event'].map(pairWith('server')),
  ['schema', 'schema'],
  ['extension', 'extension'],
]);

const lockFunctions = ['lock', 'lock_shared', 'unlock', 'unlock_shared', 'unlock_all'].map(
  (suffix) => `pg_advisory_${suffix}`,
);
const fileFunctions = [
  'pg_read_file',
  'pg_read_binary_file',
  'pg_ls_dir',
  'pg_stat_file',
  'pg_ls_logdir',
  'pg_ls_waldir',
  'pg_ls_tmpdir',
  'pg_ls_archive_statusdir',
  'pg_file_write',
  'lo_import',
  'lo_export',
];

/** These expose transaction ids as bigint, which looks like any other number and cannot be renumbered. */
const transactionIdFunctions = [
  'txid_current',
  'txid_current_if_assigned',
  'txid_snapshot_xmin',
  'txid_snapshot_xmax',
  'txid_snapshot_xip',
  'txid_current_snapshot',
];
/** These return an id type, which can be renumbered. They are rejected only if the result is cast to another type. */
const typedIdFunctions = ['pg_current_xact_id', 'pg_current_xact_id_if_assigned', 'pg_current_snapshot'];

/** A definition may mention these functions, but nothing may call them. */
const codeByFunction = new Map<string, UnsupportedSqlCode>([
  ...[...lockFunctions, 'pg_try_advisory_lock', 'pg_try_advisory_lock_shared'].map(pairWith('session-lock')),
  ...fileFunctions.map(pairWith('server-file')),
  ...['currval', 'lastval'].map(pairWith('sequence-memory')),
  ...['pg_sleep', 'pg_sleep_for', 'pg_sleep_until'].map(pairWith('sleep')),
  ...['dblink', 'dblink_connect', 'dblink_exec', 'dblink_send_query'].map(pairWith('other-server')),
  ...transactionIdFunctions.map(pairWith('transaction-id')),
  ['pg_notify', 'notification'],
  ...['pg_terminate_backend', 'pg_cancel_backend', 'pg_reload_conf'].map(pairWith('server')),
]);

function pairWith(code: UnsupportedSqlCode): (name: string) => [string, UnsupportedSqlCode] {
  return (name) => [name, code];
}

/** Why `statement` is rejected in `context`; null if it is allowed. {@link refusedCallIn} checks its function calls. */
export function findUnsupported(statement: StatementTokens, context: SqlContext): UnsupportedSql | null {
  const unsupported = checkCommand(statement.tokens, context);
  // A definition runs on a connection that outlives the scenario.
  if (context === 'definition' && isWord(statement.tokens[0], 'listen')) return unsupported;
  if (unsupported && !codesAllowedIn(context).includes(unsupported.code)) return unsupported;
  return context === 'definition' ? null : checkSelectInto(statement.tokens);
}

/** Finds the first call of a rejected function, or the words SESSION AUTHORIZATION, which may be inside a DO block. */
export function refusedCallIn(
  tokens: readonly Token[],
  allowed: readonly UnsupportedSqlCode[] = [],
): UnsupportedSql | null {
  for (const [index, token] of tokens.entries()) {
    if (isWord(token, 'session') && isWord(tokens[index + 1], 'authorization'))
      return refuse('role', tokens.slice(index, index + 2));
    const unsupported = refusedCallAt(tokens, index, allowed);
    if (unsupported) return unsupported;
  }
  return null;
}

export function refusedCallAt(
  tokens: readonly Token[],
  index: number,
  allowed: readonly UnsupportedSqlCode[],
): UnsupportedSql | null {
  const token = tokens[index];
  const code = checkCall(functionNameAt(tokens, index), tokens, index);
  if (!token || !code || allowed.includes(code)) return null;
  return { code, words: token.value, start: token.start, end: token.end };
}

/** Why the call of the function at `index` is rejected, if it is. */
function checkCall(name: string, tokens: readonly Token[], index: number): UnsupportedSqlCode | undefined {
  // The name and the opening parenthesis come first.
  const argumentsStart = index + 2;
  if (name === 'set_config') return checkSetConfig(tokens.slice(argumentsStart, argumentsStart + maxArgumentTokens));
  if (typedIdFunctions.includes(name)) {
    const hasNoArguments = isOperator(tokens[argumentsStart], ')');
    if (hasNoArguments && losesIdType(tokens, index, argumentsStart + 1)) return 'transaction-id';
  }
  return codeByFunction.get(name);
}

function checkCommand(tokens: readonly Token[], context: SqlContext): UnsupportedSql | null {
  const [first, second] = tokens;
  if (first?.kind !== 'word') return null;
  const code = codeByFirstWord.get(first.value);
  if (code) return refuse(code, [first]);
  if (isWord(first, 'prepare', 'commit', 'rollback')) {
    if (isWord(second, 'transaction') && first.value === 'prepare')
      return refuse('two-phase-commit', tokens.slice(0, 2));
    if (isWord(second, 'prepared')) return refuse('two-phase-commit', tokens.slice(0, 2));
    return first.value === 'prepare' ? refuse('prepared-statement', [first]) : null;
  }
  if (isWord(first, 'declare')) {
    const holdIndex = tokens.findIndex((token, index) => isWord(token, 'with') && isWord(tokens[index + 1], 'hold'));
    return holdIndex < 0 ? null : refuse('cursor-with-hold', tokens.slice(holdIndex, holdIndex + 2));
  }
  if (isWord(first, 'set', 'reset')) return checkSet(tokens, context);
  return schemaWords.includes(first.value) ? checkSchemaChange(tokens, context) : null;
}

function checkSchemaChange(tokens: readonly Token[], context: SqlContext): UnsupportedSql | null {
  const [first] = tokens;
  let words = tokens.slice(0, 2);
  if (context === 'definition' && isWord(first, 'create') && isWord(tokens[1], 'extension')) {
    const name = parseCreateExtension(tokens);
    // A statement without a readable name is a syntax error, which PostgreSQL reports.
    if (!name || extensionBundles.has(name.value)) return null;
    return { ...refuse('extension', [...words, name]), words: `CREATE EXTENSION ${name.text}` };
  }
  if (isWord(first, 'create', 'alter', 'drop')) {
    const objectIndex = tokens.findIndex(
      (token, index) => index > 0 && !isWord(token, 'or', 'replace', 'global', 'local', 'unlogged'),
    );
    const target = tokens[objectIndex];
    if (first && target?.kind === 'word') {
      if (isWord(target, 'temp', 'temporary')) return refuse('temporary-table', [first, target]);
      const code = codeByObject.get(target.value);
      if (code === 'schema' && context === 'definition') return null;
      if (code) return refuse(code, [first, target]);
      words = [first, target];
    }
  }
  return context === 'definition' ? null : refuse('schema-change', words);
}

/**
 * A step may use SET LOCAL, SET TRANSACTION and SET CONSTRAINTS, which end with the transaction. A definition may also
 * use plain SET, because its settings are discarded afterwards.
 */
function checkSet(tokens: readonly Token[], context: SqlContext): UnsupportedSql | null {
  const [first, second] = tokens;
  const targetIndex = isWord(second, 'local', 'session') && !isWord(tokens[2], 'authorization') ? 2 : 1;
  const target = tokens[targetIndex];
  const firstTokens = (end: number) => tokens.slice(0, end);
  if (isWord(target, 'role')) return refuse('role', firstTokens(targetIndex + 1));
  if (isWord(target, 'session') && isWord(tokens[targetIndex + 1], 'authorization'))
    return refuse('role', firstTokens(targetIndex + 2));
  if (context === 'definition' && findPathSetting(tokens)) return null;
  if (target?.value === 'search_path' || (isWord(target, 'schema') && isWord(first, 'set')))
    return refuse('search-path', firstTokens(targetIndex + 1));
  if (target?.value === 'inbox_sim') return refuse('session-setting', firstTokens(targetIndex + 1));
  const endsWithTransaction = isWord(first, 'set') && isWord(second, 'local', 'transaction', 'constraints');
  return endsWithTransaction || context === 'definition' ? null : refuse('session-setting', firstTokens(2));
}

/** Caps the scan of an argument list; otherwise nested calls would take quadratic time. */
const maxArgumentTokens = 1000;

/**
 * Checks `set_config(name, value, is_local)`. `rest` starts after the opening parenthesis. `is_local` is not checked if
 * the arguments contain parentheses, because existing scenarios have such calls.
 */
function checkSetConfig(rest: readonly Token[]): UnsupportedSqlCode | undefined {
  const name = rest[0]?.kind === 'string' ? rest[0].value.toLowerCase() : '';
  if (name === 'role' || name === 'session_authorization') return 'role';
  if (name === 'search_path') return 'search-path';
  const closingIndex = rest.findIndex((token) => isOperator(token, ')'));
  if (closingIndex < 0 && rest.length === maxArgumentTokens) return 'session-setting';
  const isNested = rest.slice(0, closingIndex).some((token) => isOperator(token, '('));
  const isLocalArgument = isNested ? undefined : rest[closingIndex - 1];
  return name.startsWith('inbox_sim.') || isWord(isLocalArgument, 'false') ? 'session-setting' : undefined;
}

function checkSelectInto(tokens: readonly Token[]): UnsupportedSql | null {
  if (!isWord(tokens[0], 'select', 'with', 'explain') && !isOperator(tokens[0], '(')) return null;
  const into = tokens.find((token, index) => isWord(token, 'into') && !isWord(tokens[index - 1], 'insert', 'merge'));
  return into ? refuse('select-into', [into]) : null;
}

function refuse(code: UnsupportedSqlCode, tokens: readonly Token[]): UnsupportedSql {
  // Keywords are printed in uppercase. A word with an underscore is a name and keeps its spelling.
  const words = tokens.map(({ kind, text }) => (kind === 'word' && !text.includes('_') ? text.toUpperCase() : text));
  return { code, words: words.join(' '), start: tokens[0]?.start ?? 0, end: tokens.at(-1)?.end ?? 0 };
}
