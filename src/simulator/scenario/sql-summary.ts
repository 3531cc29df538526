import { type Token, tokenize } from '../../servers/postgres/sql/lexer.js';
import { isOperator, isWord } from '../../servers/postgres/sql/split.js';

/** The kinds of statement that step headings distinguish. */
export type SqlVerb = 'begin' | 'commit' | 'rollback' | 'select' | 'lock' | 'insert' | 'update' | 'delete' | 'other';

export interface SqlSummary {
  readonly verb: SqlVerb;
  /** The target table; null if the statement names none outside parentheses. */
  readonly table: string | null;
}

/** The keyword that precedes the table name. */
const beforeTable = { select: 'from', insert: 'into', update: 'update', delete: 'from' } as const;

export function summarizeSql(statement: string): SqlSummary {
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

export function withoutComments(text: string): Token[] {
  return tokenize(text).filter(({ kind }) => kind !== 'comment');
}

export function outsideParentheses(tokens: readonly Token[]): Token[] {
  let depth = 0;
  return tokens.filter((token) => {
    if (isOperator(token, ')')) depth--;
    return (isOperator(token, '(') ? depth++ : depth) === 0;
  });
}
