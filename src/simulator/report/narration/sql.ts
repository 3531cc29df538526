import type { SentSql, SqlValue } from '../../../common/model/sql.ts';
import { codeTokens } from '../../../servers/postgres/sql/code.ts';
import { literal } from '../../../servers/postgres/sql/quote.ts';
import { isWord } from '../../../servers/postgres/sql/split.ts';
import { summarizeSql } from '../../../servers/postgres/sql/summary.ts';
import { toTree } from '../../../servers/postgres/sql/tree.ts';
import { splitWith } from '../../../servers/postgres/sql/writes.ts';

/** Formats a statement on one line, without comments, and substitutes its values for `$1`, `$2`, ... */
export function sqlText({ text, values }: SentSql): string {
  const parts = codeTokens(text).map((token, index, tokens) => {
    const value = token.kind === 'parameter' ? values[parameterIndex(token.text)] : undefined;
    const space = index > 0 && tokens[index - 1]?.end !== token.start ? ' ' : '';
    return space + (value === undefined ? token.text.replace(/[\n\t]/g, ' ') : sqlValue(value));
  });
  return parts.join('');
}

/** 0 for `$1`. */
function parameterIndex(placeholder: string): number {
  return Number(placeholder.slice('$'.length)) - 1;
}

/** Names a statement in a few words, such as `INSERT INTO inbox`, `WITH … UPDATE stock` or `SAVEPOINT`. */
export function statementName(text: string): string {
  const { verb, table } = summarizeSql(text);
  if (verb === 'other') {
    const tokens = codeTokens(text);
    const firstWord = tokens.find(({ kind }) => kind === 'word');
    const [mainKeyword] = isWord(tokens[0], 'with') ? splitWith(toTree(tokens)).main : [];
    if (mainKeyword) return `WITH … ${statementName(text.slice(mainKeyword.start))}`;
    if (isWord(firstWord, 'listen', 'unlisten', 'notify'))
      return `${firstWord?.text.toUpperCase()} ${tokens[1]?.text ?? ''}`;
    return isWord(firstWord, 'rollback') ? 'ROLLBACK TO SAVEPOINT' : (firstWord?.text.toUpperCase() ?? 'SQL');
  }
  const keyword = verb === 'lock' ? 'SELECT' : verb.toUpperCase();
  if (table === null) return keyword;
  let preposition = 'FROM ';
  if (verb === 'update') preposition = '';
  else if (verb === 'insert') preposition = 'INTO ';
  return `${keyword} ${preposition}${table}`;
}

/** A statement's main keyword, such as `INSERT`. */
export function statementKeyword(text: string): string {
  return statementName(text)
    .replace(/^WITH … /, '')
    .replace(/ .*/, '');
}

/** Formats a value as an SQL literal. Numbers are quoted too, because parameters are sent as untyped text. */
export function sqlValue(value: SqlValue): string {
  return value === null ? 'NULL' : literal(value);
}

/** The condition names of common SQLSTATEs, from PostgreSQL's appendix "Error Codes". */
export const conditionNames: Readonly<Record<string, string>> = {
  '08003': 'connection_does_not_exist',
  '08006': 'connection_failure',
  '08007': 'transaction_resolution_unknown',
  '22P02': 'invalid_text_representation',
  '23502': 'not_null_violation',
  '23503': 'foreign_key_violation',
  '23505': 'unique_violation',
  '23514': 'check_violation',
  '25006': 'read_only_sql_transaction',
  '25P02': 'in_failed_sql_transaction',
  '25P03': 'idle_in_transaction_session_timeout',
  '25P04': 'transaction_timeout',
  '40001': 'serialization_failure',
  '40P01': 'deadlock_detected',
  '42601': 'syntax_error',
  '42703': 'undefined_column',
  '42P01': 'undefined_table',
  '53100': 'disk_full',
  '53200': 'out_of_memory',
  '53300': 'too_many_connections',
  '55P03': 'lock_not_available',
  '57014': 'query_canceled',
  '57P01': 'admin_shutdown',
  '57P03': 'cannot_connect_now',
};
