// Finds what a statement writes. Functions, triggers and rules may write more, which the text does not show.

import { listCommands, spanOfTokens } from './commands.ts';
import type { Token } from './lexer.ts';
import { nameAt } from './names.ts';
import { indexOfPhrase, matchAt } from './phrases.ts';
import { isOperator, isWord, splitStatements } from './split.ts';
import { cacheByText } from './text-cache.ts';
import { type SqlNode, splitAtCommas, toTree } from './tree.ts';

type ChangeKind = 'insert' | 'update' | 'delete' | 'truncate';

export interface SqlWrite {
  readonly verb: ChangeKind | 'merge';
  /** `public` for a bare name. */
  readonly schema: string;
  readonly table: string;
  /** What it may do to rows. An upsert or a MERGE may do several things. */
  readonly kinds: readonly ChangeKind[];
}

const queryVerbs = ['select', 'values', 'table'];
const rowChanges = ['insert', 'update', 'delete'] as const;

/** The words before the table's name. */
const writeStarts = [
  ['insert', 'insert into'],
  ['update', 'update only?'],
  ['delete', 'delete from only?'],
  ['merge', 'merge into only?'],
  ['truncate', 'truncate table?'],
] as const;

/** Separates the queries of a WITH clause from the main statement. */
export function splitWith(nodes: readonly SqlNode[]): { queries: SqlNode[]; main: readonly SqlNode[] } {
  if (!isWord(nodes[0], 'with')) return { queries: [], main: nodes };
  const queries: SqlNode[] = [];
  for (const [index, node] of nodes.entries()) {
    const previous = nodes[index - 1];
    // A WITH query or a column may be named `update`, and a list of columns may follow the query's name.
    const startsMain = node.children
      ? !isOperator(nodes[index - 2], ',')
      : isWord(node, ...queryVerbs, ...rowChanges, 'merge') &&
        !isOperator(previous, ',') &&
        !isWord(previous, 'by', 'set', 'using', 'cycle');
    if (node.children && isWord(previous, 'as', 'materialized')) queries.push(node);
    else if (queries.length > 0 && startsMain) return { queries, main: nodes.slice(index) };
  }
  return { queries, main: [] };
}

/** The queries of a statement's WITH clauses and the statement itself, in the order of the text. */
function listQueries(tokens: readonly Token[]): (readonly SqlNode[])[] {
  const found: (readonly SqlNode[])[] = [];
  const pending = [toTree(tokens)];
  for (const nodes of pending) {
    const { queries, main } = splitWith(nodes);
    for (const { children = [] } of queries) pending.push(children);
    if (main[0]?.children) pending.push(main[0].children);
    else found.push(main);
  }
  return found.sort(([one], [other]) => (one?.start ?? 0) - (other?.start ?? 0));
}

/** Whether the first statement is a SELECT, VALUES or TABLE without a data-modifying WITH. */
export function isQuery(text: string): boolean {
  return listQueries(splitStatements(text)[0]?.tokens ?? []).every(([verb]) => isWord(verb, ...queryVerbs));
}

/** The writes of all statements in `text`, with those in WITH clauses and in DO blocks. */
export const listSqlWrites = cacheByText<readonly SqlWrite[]>((text) =>
  listCommands(text)
    .filter(({ kind, statement }) => kind === 'statement' || isWord(statement.tokens[0], 'do'))
    .flatMap(({ tokens }) => listQueries(tokens).flatMap(readWrites)),
);

function readWrites(nodes: readonly SqlNode[]): SqlWrite[] {
  return writeStarts.flatMap(([verb, start]) => {
    const nameIndex = matchAt(nodes, 0, start);
    if (nameIndex < 0) return [];
    const rest = nodes.slice(nameIndex);
    return (verb === 'truncate' ? splitAtCommas(rest) : [rest]).flatMap((target) => {
      const name = nameAt(target, Number(isWord(target[0], 'only')));
      return name ? { verb, schema: name.schema, table: name.token.value, kinds: listKinds(verb, rest) } : [];
    });
  });
}

function listKinds(verb: SqlWrite['verb'], nodes: readonly SqlNode[]): ChangeKind[] {
  if (verb === 'merge') return rowChanges.filter((kind) => indexOfPhrase(nodes, `then ${kind}`) >= 0);
  return verb === 'insert' && indexOfPhrase(nodes, 'do update set') >= 0 ? ['insert', 'update'] : [verb];
}

/** Whether the text may make this kind of change to the table, whose name may have a schema. */
export function writesTable(text: string, name: string, kind: ChangeKind): boolean {
  return listSqlWrites(text).some(
    ({ schema, table, kinds }) => kinds.includes(kind) && (name === table || name === `${schema}.${table}`),
  );
}

export interface InsertedRow {
  readonly table: string;
  /** Null if the statement lists none. */
  readonly columns: readonly string[] | null;
  /** The flat tokens of each value. */
  readonly values: readonly (readonly Token[])[];
}

/** The first row of the first `INSERT ... VALUES` in the tokens. */
export function readInsertedRow(tokens: readonly Token[]): InsertedRow | null {
  const nodes = listQueries(tokens).find((query) => matchAt(query, 0, 'insert into') >= 0) ?? [];
  const name = nameAt(nodes, 2);
  const end = name ? matchAt(nodes, name.nextIndex, '(? values (') : -1;
  const row = nodes[end - 1];
  if (!name || !row?.closed) return null;
  const list = nodes[name.nextIndex]?.children;
  const columns = list ? splitAtCommas(list).map(([column]) => column?.value ?? '') : null;
  const values = splitAtCommas(row.children ?? [])
    .map(spanOfTokens)
    .map((value) => tokens.filter((token) => token.start >= value.start && token.end <= value.end));
  return { table: name.token.value, columns, values };
}

/** Each needs more than the verb, which a log message may also have. */
const writesInProse = [
  /\binsert\s+into\s+[^\s(]+\s*(?:\(|\$|(?:values|select|default|as|with)\b)/i,
  /\bupdate\s+(?:\S+\s+){1,3}?set\s/i,
  /\b(?:delete\s+from|merge\s+into)\s+\S+(?:\s*$|\s+(?:\w+\s+){0,2}(?:where|using|returning)\b)/i,
];

/** Where a write starts in a string of a program, which may be a part of a template or no SQL at all; otherwise -1. */
export function findWriteInString(text: string): number {
  const starts = writesInProse.map((pattern) => text.search(pattern)).filter((start) => start >= 0);
  return starts.length > 0 ? Math.min(...starts) : -1;
}
