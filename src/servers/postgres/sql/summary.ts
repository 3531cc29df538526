// Says in a few words what a statement is, for headings and labels.

import { codeTokens } from './code.ts';
import type { Token } from './lexer.ts';
import { nameAt } from './names.ts';
import { consistsOf, findPhrases, indexOfPhrase, matchAt, startsWith } from './phrases.ts';
import { isOperator, isWord } from './split.ts';
import { cacheByText } from './text-cache.ts';
import { splitAtCommas, toTree } from './tree.ts';

/** The kinds of statement that step headings distinguish. */
export type SqlVerb = 'begin' | 'commit' | 'rollback' | 'select' | 'lock' | 'insert' | 'update' | 'delete' | 'other';

export interface SqlSummary {
  readonly verb: SqlVerb;
  /** The target table; null if the statement names none outside parentheses. */
  readonly table: string | null;
}

/** The keyword that precedes the table name. */
const beforeTable = { select: 'from', insert: 'into', update: 'update', delete: 'from' } as const;

export const summarizeSql = cacheByText((statement): SqlSummary => {
  const nodes = toTree(codeTokens(statement));
  const hasWord = (word: string) => nodes.some((node) => isWord(node, word));
  if (startsWith(nodes, 'begin|start')) return { verb: 'begin', table: null };
  if (startsWith(nodes, 'commit|end')) return { verb: 'commit', table: null };
  if (startsWith(nodes, 'rollback|abort') && !hasWord('to')) return { verb: 'rollback', table: null };
  const verb = (['select', 'insert', 'update', 'delete'] as const).find((word) => startsWith(nodes, word));
  if (!verb) return { verb: 'other', table: null };
  // IS DISTINCT FROM does not introduce a table.
  const keywordIndex = nodes.findIndex(
    (node, index) => isWord(node, beforeTable[verb]) && !isWord(nodes[index - 1], 'distinct'),
  );
  if (keywordIndex < 0) return { verb, table: null };
  const name = nameAt(nodes, keywordIndex + (isWord(nodes[keywordIndex + 1], 'only') ? 2 : 1));
  const isTable = name && !(verb === 'select' && isOperator(nodes[name.nextIndex], '('));
  return { verb: verb === 'select' && hasWord('for') ? 'lock' : verb, table: isTable ? name.token.value : null };
});

const lockingClause = 'for no? key? update|share';

/** The first clause that locks rows, such as `FOR NO KEY UPDATE`, even in a subquery. */
export function findLockingClause(text: string): string | null {
  const [clause] = findPhrases(text, lockingClause);
  return clause ? clause.nodes.map(({ value }) => value.toUpperCase()).join(' ') : null;
}

/** The table of a SELECT that returns plain columns of one table, and locks their rows. */
export function findLockedTable(text: string): { schema: string; table: string } | null {
  const nodes = toTree(codeTokens(text));
  const fromIndex = indexOfPhrase(nodes, 'from');
  const name = nameAt(nodes, fromIndex + 1);
  if (!startsWith(nodes, 'select') || fromIndex < 0 || !name || indexOfPhrase(nodes, lockingClause) < 0) return null;
  const hasPlainColumns = splitAtCommas(nodes.slice(1, fromIndex)).every(
    (item) => consistsOf(item, '*') || nameAt(item, 0)?.nextIndex === item.length,
  );
  const clause = 'where|order|limit|for';
  const hasOneTable = startsWith(nodes.slice(name.nextIndex), clause, `as? <name> ${clause}`);
  return hasPlainColumns && hasOneTable ? { schema: name.schema, table: name.token.value } : null;
}

/** The conditions such as `WHERE t.id = $1`, with the number of each parameter. */
export function findEqualities(text: string): { column: string; parameter: number }[] {
  const tokens = codeTokens(text);
  return tokens.flatMap((_, index) => {
    const ends = ['<name>', '<name> . <name>'].map((name) =>
      matchAt(tokens, index, `where|and (? (? ${name} = <parameter>`),
    );
    const end = Math.max(...ends);
    return end < 0 ? [] : { column: tokens[end - 3]?.value ?? '', parameter: Number(tokens[end - 1]?.text.slice(1)) };
  });
}

/** Whether the tokens have a `*` that may stand for all columns. That of `count(*)` reads none. */
export function hasStar(tokens: readonly Token[]): boolean {
  return tokens.some(({ value }, index) => value.includes('*') && matchAt(tokens, index - 2, 'count ( *') < 0);
}
