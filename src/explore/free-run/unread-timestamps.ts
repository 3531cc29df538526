// A column like `seen_at timestamptz DEFAULT now()` makes the same rows differ by the time of their INSERT, and so turns
// one state into many. If nothing reads the column, the time cannot affect a run.

import { isString } from '../../servers/postgres/sql/code.ts';
import { defaultTimestampColumn } from '../../servers/postgres/sql/defined-columns.ts';
import { findDefinedTables } from '../../servers/postgres/sql/defined-tables.ts';
import type { Token } from '../../servers/postgres/sql/lexer.ts';
import { createWordFilter, startsWith } from '../../servers/postgres/sql/phrases.ts';
import { isOperator, isWord, splitStatements } from '../../servers/postgres/sql/split.ts';
import { hasStar } from '../../servers/postgres/sql/summary.ts';
import { listProcessInstructions } from '../../simulator/programs/inline/programs.ts';
import type { BranchSpec, Scenario } from '../../simulator/scenario/scenario.ts';

/** Any other statement may hide code, as a function, a trigger or a DO block does. */
const plainStatements = [
  'create table',
  'create unique? index',
  'select|insert|update|delete|with|begin|commit|rollback|savepoint|release',
];
/** Besides `*`, the ways to read a column without naming it or its row. */
const mayReadImplicitly = createWordFilter('natural inherits partition *_to_xml* table');

/** The words that can follow a table, and are not its alias. */
const clauseWords = 'values set where on join left inner order group limit for returning using'.split(' ');

/**
 * Removes the definitions of such columns from `text`, the scenario's YAML with its schemas inline. Returns it unchanged if
 * any of them may be read. Only inline code is analyzed.
 */
export function withoutUnreadTimestamps(text: string, scenario: Scenario, branch: BranchSpec): string {
  const columns = [...text.matchAll(defaultTimestampColumn)].map(([, name = '']) => name.toLowerCase());
  const hasOtherCode = scenario.processes.some(
    (spec) => !spec.programOptions.code || spec.module || spec.externalHandler,
  );
  if (columns.length === 0 || hasOtherCode) return text;
  const comparesAllColumns = branch.dataInvariants.some(
    (spec) => spec.kind === 'copy-matches-source' && spec.columns === null,
  );
  if (comparesAllColumns || branch.steps.some(({ action }) => action === 'sql')) return text;
  const rest = text.replaceAll(defaultTimestampColumn, '');
  const words = new Set(rest.toLowerCase().split(/\W+/));
  return columns.some((column) => words.has(column)) || mayReadWholeRow(scenario, branch) ? text : rest;
}

function mayReadWholeRow({ databases, processes }: Scenario, { customInvariants }: BranchSpec): boolean {
  const schemas = databases.map(({ schema }) => (schema.kind === 'custom' ? schema.sql : ''));
  const instructions = processes.flatMap(listProcessInstructions).filter((instruction) => instruction.kind === 'sql');
  const texts = [...schemas, ...instructions.map(({ text }) => text), ...customInvariants.map(({ sql }) => sql)];
  const statements = texts.flatMap((sql) => splitStatements(sql).map(({ tokens }) => tokens));
  const tables = new Set(
    schemas.flatMap((sql) => findDefinedTables(sql).tables.flatMap(({ name }) => name.split('.'))),
  );
  return statements.some((tokens) => {
    const words = tokens.slice(startsWith(tokens, 'create table') ? 2 : 0).map(({ value }) => value);
    if (!startsWith(tokens, ...plainStatements) || mayReadImplicitly(words.join(' '))) return true;
    return hasStar(tokens) || usesRowAsValue(tokens, tables);
  });
}

/** Whether the name of a table or its alias stands for a row, as in `to_json(inbox)`. */
function usesRowAsValue(tokens: readonly Token[], tables: ReadonlySet<string>): boolean {
  const rowNames = new Set([...tables, 'excluded', 'old', 'new']);
  const declarations = new Set<Token>();
  for (const [index, token] of tokens.entries()) {
    if (!tables.has(token.value) || !introducesTable(tokens, index - 1)) continue;
    declarations.add(token);
    const aliasIndex = index + (isWord(tokens[index + 1], 'as') ? 2 : 1);
    const alias = tokens[aliasIndex];
    if ((alias?.kind !== 'word' && alias?.kind !== 'identifier') || isWord(alias, ...clauseWords)) continue;
    // A list after an alias renames the columns.
    if (isOperator(tokens[aliasIndex + 1], '(')) return true;
    declarations.add(alias);
    rowNames.add(alias.value);
  }
  return tokens.some(
    (token, index) =>
      !isString(token) && rowNames.has(token.value) && !declarations.has(token) && !isOperator(tokens[index + 1], '.'),
  );
}

function introducesTable(tokens: readonly Token[], index: number): boolean {
  const token = tokens[index];
  if (isWord(tokens[0], 'create')) return isWord(token, 'table', 'exists', 'on', 'references');
  return isWord(token, 'into', 'update', 'join') || (isWord(token, 'from') && !isWord(tokens[index - 1], 'distinct'));
}
