// A rolled-back INSERT uses up a sequence value, so a column like `id serial` turns one state into many that differ only
// in their ids. If no SQL reads or sets such a column, its values cannot affect a run, and the cache hides them.

import type { Row } from '../../common/model/sql.ts';
import { blockTokens, codeTokens } from '../../servers/postgres/sql/code.ts';
import type { Token } from '../../servers/postgres/sql/lexer.ts';
import { isOperator, isWord, splitStatements } from '../../servers/postgres/sql/split.ts';
import { hasTrait } from '../../simulator/programs/inline/code.ts';
import { listProcessInstructions } from '../../simulator/programs/inline/programs.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';

export interface SurrogateKey {
  readonly table: string;
  readonly column: string;
  /** The column's position in its table. */
  readonly index: number;
}

const generatedValue = /\b(?:\w*serial\d?|as identity|default gen_random_uuid)\b/;
const leadingSelectStar = /^select\s+\*/i;
const plainColumnName = /^[a-z_\d]+$/;
const constraintOrArguments = /check|references|\( \w/;
/** Any other counter, and the ways to use a column without naming it. */
const keyObserverPattern =
  /serial\d?\b|identity|sequence|nextval|currval|lastval|uuid|seeded_|xid|snapshot|to_json|\b(?:natural|like|inherits|partition|alter|view|execute)\b|(?<!count \( )\*/;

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
  if (/create\s+schema/i.test(database.schema.sql)) return [];
  const { keys, rest } = splitSchema(database.schema.sql);
  const instructions = processes.flatMap(listProcessInstructions);
  // A `send` in a loop passes on every column of the row, and an external call may be identified by a column.
  if (instructions.some((instruction) => hasTrait(instruction, 'reads-values'))) return [];
  const statements = instructions.filter((instruction) => instruction.kind === 'sql');
  // A handler can use a column of its query's result only by name.
  const code = statements.map(({ text }) => text.replace(leadingSelectStar, 'SELECT'));
  const queries = branches.flatMap(({ customInvariants }) => customInvariants.map(({ sql }) => sql));
  const tokens = [...rest, ...codeTokens([...code, ...queries].join('\n'))];
  const text = toText(tokens).toLowerCase();
  const checks = JSON.stringify([database.bindings, branches.map(({ dataInvariants }) => dataInvariants)]);
  const words = new Set(`${text} ${checks}`.split(/\W+/));
  const isUsed = (key: SurrogateKey) => words.has(key.column) || mayInsertByPosition(key, tokens);
  return keyObserverPattern.test(text) || keys.some(isUsed) ? [] : keys;
}

/** Separates the definitions of generated keys from the schema's other tokens, including those in function bodies. */
function splitSchema(sql: string): { keys: SurrogateKey[]; rest: Token[] } {
  const keys: SurrogateKey[] = [];
  const rest: Token[] = [];
  for (const { tokens } of splitStatements(sql)) {
    const openingIndex = tokens.findIndex((token) => isOperator(token, '('));
    const isTable = isWord(tokens[0], 'create') && isWord(tokens[1], 'table');
    const definitions = (isTable ? splitList(tokens, openingIndex) : []).filter(([first]) => !isTableConstraint(first));
    const keyTokens = definitions.flatMap((definition, index) => {
      const column = definition[0]?.value ?? '';
      const table = tokens[openingIndex - 1]?.value ?? '';
      const type = toText(definition.slice(1));
      if (!plainColumnName.test(column) || !generatedValue.test(type) || constraintOrArguments.test(type)) return [];
      keys.push({ table, column, index });
      return definition;
    });
    rest.push(...tokens.filter((token) => !keyTokens.includes(token)), ...blockTokens({ tokens }));
  }
  return { keys, rest };
}

function isTableConstraint(first: Token | undefined): boolean {
  return isWord(first, 'constraint', 'primary', 'unique', 'check', 'foreign', 'exclude');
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
    const value = splitList(tokens, openingIndex)[index];
    return value !== undefined && !isWord(value[0], 'default');
  });
}

/** Splits the parenthesized list that starts at `openingIndex` into its items. */
function splitList(tokens: readonly Token[], openingIndex: number): Token[][] {
  const items: Token[][] = [[]];
  let depth = 0;
  for (const token of tokens.slice(openingIndex + 1)) {
    if (isOperator(token, '(') || isOperator(token, '[')) depth++;
    if (isOperator(token, ')') || isOperator(token, ']')) depth--;
    if (depth < 0) break;
    if (depth === 0 && isOperator(token, ',')) items.push([]);
    else items.at(-1)?.push(token);
  }
  return items;
}

/** Replaces the keys in a row of `table` with NULL. */
export function hideKeys(keys: readonly SurrogateKey[], table: string, row: Row): Row {
  return row.map((value, position) =>
    keys.some((key) => key.table === table && key.index === position) ? null : value,
  );
}
