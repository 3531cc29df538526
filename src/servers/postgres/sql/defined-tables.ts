// Reads the tables of a database definition without running it. Where the definition has run, ask the catalog instead.

import { withShownNames } from '../table.ts';
import { listCommands, readCommand } from './commands.ts';
import { applyColumnAction, type DefinedColumn, readColumns } from './defined-columns.ts';
import type { Span } from './lexer.ts';
import { nameAt, type QualifiedName, skipModifiers } from './names.ts';
import { indexOfPhrase, matchAt, startsWith } from './phrases.ts';
import { isOperator, isWord, splitStatements } from './split.ts';
import { type SqlNode, splitAtCommas, toTree } from './tree.ts';

/** The span is that of its name in CREATE TABLE. */
interface DefinedTable extends Span {
  readonly schema: string;
  /** With its schema, if the bare name is not enough. */
  readonly name: string;
  /** In the table's order; null if the text does not show them all, as with LIKE, INHERITS or AS SELECT. */
  readonly columns: readonly DefinedColumn[] | null;
  /** Whether an ALTER TABLE names it. */
  readonly isAltered: boolean;
}

export interface DefinedTables {
  /** In creation order, without partitions. */
  readonly tables: readonly DefinedTable[];
  /** False if a statement, such as DO, may create or drop tables in a way that the text does not show. */
  readonly complete: boolean;
}

/** By `schema.name`. */
type Tables = Map<string, DefinedTable>;

export function findDefinedTables(definition: string): DefinedTables {
  const tables: Tables = new Map();
  let complete = true;
  for (const { tokens, start, end } of splitStatements(definition)) {
    if (isWord(tokens[0], 'do')) forgetAlteredColumns(definition.slice(start, end), tables);
    const isTracked = applyStatement(toTree(tokens), tables);
    // An unclosed quote hides the statements after it.
    if (!isTracked || !tokens.at(-1)?.closed) complete = false;
  }
  return { tables: withShownNames([...tables.values()]), complete };
}

/** Returns false if the statement may change which tables exist in a way that `tables` does not follow. */
function applyStatement(nodes: readonly SqlNode[], tables: Tables): boolean {
  const afterCreate = matchAt(nodes, 0, 'create global|local? unlogged? table');
  if (afterCreate >= 0) createTable(nodes, afterCreate, tables);
  if (startsWith(nodes, 'drop table')) dropTables(nodes, tables);
  if (startsWith(nodes, 'alter table')) return alterTable(nodes, tables);
  if (startsWith(nodes, 'create schema')) return indexOfPhrase(nodes, 'table') < 0;
  if (startsWith(nodes, 'set')) return !setsOtherSchema(nodes);
  return !startsWith(nodes, 'do|call|execute|select|with', 'alter|drop schema');
}

function setsOtherSchema(nodes: readonly SqlNode[]): boolean {
  const index = nodes.findIndex(({ value }) => value === 'search_path');
  return isWord(nodes[1], 'schema') || (index >= 0 && nodes[index + 2]?.value !== 'public');
}

/** A table that must exist is also found in another schema. */
function findKey({ schema, token }: QualifiedName, tables: Tables, mayBeMissing = false): string {
  const key = `${schema}.${token.value}`;
  if (mayBeMissing || tables.has(key)) return key;
  return [...tables].find(([, { name }]) => name === token.value)?.[0] ?? key;
}

function createTable(nodes: readonly SqlNode[], afterKeyword: number, tables: Tables): void {
  const name = nameAt(nodes, skipModifiers(nodes, afterKeyword));
  if (!name || isWord(nodes[name.nextIndex], 'partition')) return;
  const { schema, token, nextIndex } = name;
  const key = `${schema}.${token.value}`;
  if (tables.has(key) && isWord(nodes[afterKeyword], 'if')) return;
  const [list, ...rest] = nodes.slice(nextIndex);
  const columns = list?.children && indexOfPhrase(rest, 'inherits|as') < 0 ? readColumns(list) : null;
  tables.set(key, { schema, name: token.value, start: token.start, end: token.end, columns, isAltered: false });
}

function dropTables(nodes: readonly SqlNode[], tables: Tables): void {
  for (const item of splitAtCommas(nodes.slice(skipModifiers(nodes, 2)))) {
    const name = nameAt(item, 0);
    if (name) tables.delete(findKey(name, tables, isWord(nodes[2], 'if')));
  }
}

/** Returns false for RENAME TO, SET SCHEMA, DETACH or an unreadable name. */
function alterTable(nodes: readonly SqlNode[], tables: Tables): boolean {
  const name = nameAt(nodes, skipModifiers(nodes, 2));
  if (!name) return false;
  const rest = nodes.slice(name.nextIndex + Number(isOperator(nodes[name.nextIndex], '*')));
  const partition = startsWith(rest, 'attach partition') ? nameAt(rest, 2) : null;
  if (partition) tables.delete(findKey(partition, tables));
  const key = findKey(name, tables);
  const table = tables.get(key);
  const isMoved = startsWith(rest, 'rename to', 'set schema');
  if (table) {
    let columns = isMoved ? null : table.columns;
    for (const action of splitAtCommas(rest)) columns &&= applyColumnAction(columns, action);
    tables.set(key, { ...table, columns, isAltered: true });
  }
  return !isMoved && !startsWith(rest, 'detach');
}

/** Only running a DO block would show which of its commands take effect. */
function forgetAlteredColumns(block: string, tables: Tables): void {
  for (const tokens of listCommands(block).map(readCommand)) {
    const name = startsWith(tokens, 'alter table') ? nameAt(tokens, skipModifiers(tokens, 2)) : null;
    const key = name ? findKey(name, tables) : '';
    const table = tables.get(key);
    if (!table) continue;
    const actions = splitAtCommas(toTree(tokens.slice(name?.nextIndex)));
    const keepsColumns = actions.every((action) =>
      startsWith(action, 'add constraint', 'enable|disable|owner|replica'),
    );
    tables.set(key, { ...table, columns: keepsColumns ? table.columns : null, isAltered: true });
  }
}
