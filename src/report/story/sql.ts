import type { SentSql, SqlValue } from '../../model/sql.js';
import { type Token, tokensOf } from '../../postgres/sql/lexer.js';
import { literal } from '../../postgres/sql/quote.js';
import { isOperator, isWord } from '../../postgres/sql/split.js';

/** What a statement does, as far as a heading tells. */
export type SqlVerb = 'begin' | 'commit' | 'rollback' | 'select' | 'lock' | 'insert' | 'update' | 'delete' | 'other';

export interface SqlSummary {
  readonly verb: SqlVerb;
  /** Null where the statement names no table of its own. */
  readonly table: string | null;
}

/** The word before the table, for each statement about rows. */
const beforeTable = { select: 'from', insert: 'into', update: 'update', delete: 'from' } as const;

export function summarize(statement: string): SqlSummary {
  const tokens = outsideParentheses(withoutComments(statement));
  const [first] = tokens;
  const has = (word: string) => tokens.some((token) => isWord(token, word));
  if (isWord(first, 'begin', 'start')) return { verb: 'begin', table: null };
  if (isWord(first, 'commit', 'end')) return { verb: 'commit', table: null };
  if (isWord(first, 'rollback', 'abort') && !has('to')) return { verb: 'rollback', table: null };
  const verb = (['select', 'insert', 'update', 'delete'] as const).find((word) => isWord(first, word));
  if (!verb) return { verb: 'other', table: null };
  let at =
    tokens.findIndex((token, index) => isWord(token, beforeTable[verb]) && !isWord(tokens[index - 1], 'distinct')) + 1;
  if (at === 0) return { verb, table: null };
  if (isWord(tokens[at], 'only')) at++;
  if (isOperator(tokens[at + 1], '.')) at += 2;
  const name = tokens[at];
  const isCall = verb === 'select' && isOperator(tokens[at + 1], '(');
  const table = !isCall && (name?.kind === 'word' || name?.kind === 'identifier') ? name.value : null;
  return { verb: verb === 'select' && has('for') ? 'lock' : verb, table };
}

function withoutComments(text: string): Token[] {
  return tokensOf(text).filter(({ kind }) => kind !== 'comment');
}

function outsideParentheses(tokens: readonly Token[]): Token[] {
  let depth = 0;
  return tokens.filter((token) => {
    if (isOperator(token, ')')) depth--;
    return (isOperator(token, '(') ? depth++ : depth) === 0;
  });
}

/** A statement on one line and without comments, with its values in the place of `$1`, `$2`, ... */
export function sqlText({ text, values }: SentSql): string {
  const parts = withoutComments(text).map((token, index, tokens) => {
    const value = token.kind === 'parameter' ? values[Number(token.text.slice(1)) - 1] : undefined;
    const blank = index > 0 && tokens[index - 1]?.end !== token.start ? ' ' : '';
    return blank + (value === undefined ? token.text.replace(/[\n\t]/g, ' ') : sqlValue(value));
  });
  return parts.join('');
}

/** Parameters travel as texts without a type, which is what a quoted constant is. */
export function sqlValue(value: SqlValue): string {
  return value === null ? 'NULL' : literal(value);
}

/** The SQLSTATEs that scenarios meet most, by their condition names (PostgreSQL's appendix "Error Codes"). */
export const conditionNames: Readonly<Record<string, string>> = {
  '08003': 'connection_does_not_exist',
  '08006': 'connection_failure',
  '08007': 'transaction_resolution_unknown',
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
