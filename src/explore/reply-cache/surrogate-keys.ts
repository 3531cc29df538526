// A rolled-back INSERT uses up a sequence value, so a column like `id serial` turns one state into many that differ only
// in their ids. If no SQL reads or sets such a column, its values cannot affect a run, and the cache hides them.

import type { Row } from '../../common/model/sql.ts';
import { blankOut } from '../../servers/postgres/sql/blank-out.ts';
import { blockTokens, codeTokens } from '../../servers/postgres/sql/code.ts';
import { spanOfTokens } from '../../servers/postgres/sql/commands.ts';
import { findDefinedTables } from '../../servers/postgres/sql/defined-tables.ts';
import type { Token } from '../../servers/postgres/sql/lexer.ts';
import { createWordFilter, hasPhrase, indexOfPhrase, startsWith } from '../../servers/postgres/sql/phrases.ts';
import { isOperator, isWord, splitStatements } from '../../servers/postgres/sql/split.ts';
import { hasStar } from '../../servers/postgres/sql/summary.ts';
import { bracketsAt, listItems, type SqlNode } from '../../servers/postgres/sql/tree.ts';
import { hasTrait } from '../../simulator/programs/inline/code.ts';
import { listProcessInstructions } from '../../simulator/programs/inline/programs.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';

export interface SurrogateKey {
  readonly table: string;
  readonly column: string;
  /** The column's position in its table. */
  readonly index: number;
}

const plainColumnName = /^[a-z_\d]+$/;
/** Any other counter, and the ways to use a column without naming it. */
const mayObserveKey = createWordFilter(`*serial* *identity* *sequence* nextval currval lastval *uuid* *seeded_* *xid*
  *snapshot* *to_json* natural like inherits partition alter view execute`);

const toText = (tokens: readonly Token[]) => tokens.map(({ value }) => value).join(' ');

/**
 * Returns all generated keys if none can affect a run, and otherwise an empty list. Only handlers with inline code on one
 * database are analyzed.
 */
export function findUnusedSurrogateKeys({ databases, processes, branches }: Scenario): SurrogateKey[] {
  const hasActorSql = branches.some(({ steps }) => steps.some(({ action }) => action === 'sql'));
  const [database] = databases;
  if (database?.schema.kind !== 'custom' || databases.length > 1 || hasActorSql || database.rows.length > 0) return [];
  if (processes.some(({ program, module }) => program !== 'handler' || module)) return [];
  // Keys are matched by the bare name of their table.
  if (hasPhrase(database.schema.sql, 'create schema')) return [];
  const { keys, rest } = splitSchema(database.schema.sql);
  const instructions = processes.flatMap(listProcessInstructions);
  // A `send` in a loop passes on every column of the row, and an external call may be identified by a column.
  if (instructions.some((instruction) => hasTrait(instruction, 'reads-values'))) return [];
  const statements = instructions.filter((instruction) => instruction.kind === 'sql');
  // A handler can use a column of its query's result only by name.
  const code = statements.map(({ text }) =>
    blankOut(text, startsWith(codeTokens(text), 'select *') ? codeTokens(text).slice(1, 2) : []),
  );
  const queries = branches.flatMap(({ customInvariants }) => customInvariants.map(({ sql }) => sql));
  const tokens = [...rest, ...codeTokens([...code, ...queries].join('\n'))];
  const text = toText(tokens).toLowerCase();
  const checks = JSON.stringify([database.bindings, branches.map(({ dataInvariants }) => dataInvariants)]);
  const words = new Set(`${text} ${checks}`.split(/\W+/));
  const isUsed = (key: SurrogateKey) => words.has(key.column) || mayInsertByPosition(key, tokens);
  return mayObserveKey(text) || hasStar(tokens) || keys.some(isUsed) ? [] : keys;
}

/** Separates the definitions of generated keys from the schema's other tokens, including those in function bodies. */
function splitSchema(sql: string): { keys: SurrogateKey[]; rest: Token[] } {
  const keys = findDefinedTables(sql).tables.flatMap(({ name: table, columns }) =>
    (columns ?? []).flatMap(({ name: column, nodes }, index) =>
      plainColumnName.test(column) && isPlainGeneratedKey(nodes.slice(1)) ? { table, column, index, nodes } : [],
    ),
  );
  const spans = keys.map(({ nodes }) => spanOfTokens(nodes));
  const rest = splitStatements(blankOut(sql, spans)).flatMap(({ tokens }) => [...tokens, ...blockTokens({ tokens })]);
  return { keys: keys.map(({ table, column, index }) => ({ table, column, index })), rest };
}

/** A constraint would read the key, and an option of its sequence may limit it. */
function isPlainGeneratedKey(definition: readonly SqlNode[]): boolean {
  const generators = ['serial*|smallserial|bigserial', 'as identity', 'default gen_random_uuid'];
  const hasArguments = definition.some(({ children = [] }) => children.length > 0);
  return indexOfPhrase(definition, ...generators) >= 0 && indexOfPhrase(definition, 'references') < 0 && !hasArguments;
}

/** Whether an INSERT without a column list may set the key. The INSERT of a MERGE names no table, so it always may. */
function mayInsertByPosition({ table, index }: SurrogateKey, tokens: readonly Token[]): boolean {
  return tokens.some((token, position) => {
    if (!isWord(token, 'insert')) return false;
    const [afterInsert, target, afterTarget, firstInParentheses] = tokens.slice(position + 1);
    if (!isWord(afterInsert, 'into')) return isWord(afterInsert, 'values', 'overriding');
    // A schema-qualified name may refer to the same table.
    if (target?.value !== table) return isOperator(afterTarget, '.');
    if (!isWord(afterTarget, 'values')) {
      const hasColumnList = isOperator(afterTarget, '(') && !isWord(firstInParentheses, 'select');
      return !hasColumnList;
    }
    // The parenthesis follows the four tokens of INSERT INTO table VALUES.
    const openingIndex = position + 4;
    const value = listItems(bracketsAt(tokens, openingIndex))[index];
    return value !== undefined && !isWord(value[0], 'default');
  });
}

/** Replaces the keys in a row of `table` with NULL. */
export function hideKeys(keys: readonly SurrogateKey[], table: string, row: Row): Row {
  return row.map((value, position) =>
    keys.some((key) => key.table === table && key.index === position) ? null : value,
  );
}
