import { type Token, tokenize } from '../../servers/postgres/sql/lexer.ts';
import { isOperator, isWord } from '../../servers/postgres/sql/split.ts';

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
  const hasWord = (word: string) => tokens.some((token) => isWord(token, word));
  if (isWord(first, 'begin', 'start')) return { verb: 'begin', table: null };
  if (isWord(first, 'commit', 'end')) return { verb: 'commit', table: null };
  if (isWord(first, 'rollback', 'abort') && !hasWord('to')) return { verb: 'rollback', table: null };
  const verb = (['select', 'insert', 'update', 'delete'] as const).find((word) => isWord(first, word));
  if (!verb) return { verb: 'other', table: null };
  // IS DISTINCT FROM does not introduce a table.
  const keywordIndex = tokens.findIndex(
    (token, index) => isWord(token, beforeTable[verb]) && !isWord(tokens[index - 1], 'distinct'),
  );
  if (keywordIndex < 0) return { verb, table: null };
  let nameIndex = keywordIndex + 1;
  if (isWord(tokens[nameIndex], 'only')) nameIndex++;
  const hasSchemaName = isOperator(tokens[nameIndex + 1], '.');
  if (hasSchemaName) nameIndex += 2;
  const name = tokens[nameIndex];
  const isCall = verb === 'select' && isOperator(tokens[nameIndex + 1], '(');
  const isIdentifier = name?.kind === 'word' || name?.kind === 'identifier';
  const table = isIdentifier && !isCall ? name.value : null;
  return { verb: verb === 'select' && hasWord('for') ? 'lock' : verb, table };
}

export function withoutComments(text: string): Token[] {
  return tokenize(text).filter(({ kind }) => kind !== 'comment');
}

export function outsideParentheses(tokens: readonly Token[]): Token[] {
  let depth = 0;
  return tokens.filter((token) => {
    if (isOperator(token, ')')) depth--;
    const isOutside = depth === 0;
    if (isOperator(token, '(')) depth++;
    return isOutside;
  });
}
