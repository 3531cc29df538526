// Finds the results of the author's solution that a student can get wrong and still win.

import type { InvariantName } from '../../common/model/names.ts';
import type { LocalText } from '../../common/model/text.ts';
import { listCodeProcesses } from '../../explore/cause/iterations.ts';
import { flatten } from '../../explore/cause/writes.ts';
import { codeTokens, findBodies } from '../../servers/postgres/sql/code.ts';
import type { Token } from '../../servers/postgres/sql/lexer.ts';
import { isName, nameAt, skipModifiers } from '../../servers/postgres/sql/names.ts';
import { isOperator, isWord, splitStatements } from '../../servers/postgres/sql/split.ts';
import { requiredColumns } from '../../simulator/invariants/data/spec.ts';
import { type Code, type Instruction, listInstructions, setsRows } from '../../simulator/programs/inline/code.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { WorldState } from '../../simulator/trace/world-state.ts';

type Statement = readonly Token[];

/** A table's name without its schema, and the statements that define its database. */
interface Table {
  readonly name: string;
  readonly schema: readonly Statement[];
}

/** Built-in programs use these tables by name, without code that could show their purpose. */
const builtInTables = ['inbox', 'outbox'];

const effectReaders: readonly InvariantName[] = [
  'one-row-per-event',
  'marker-with-row',
  'no-lost-event',
  'honest-outcome',
];

export const describeUncheckedTable = (table: string): LocalText => ({
  en: `warning: the solution changes ${table}, but no invariant reads that table, so code that leaves wrong data in it can win. Add an invariant for it, such as counter-matches-events or once-per-fact.`,
  ru: `предупреждение: решение меняет ${table}, но ни один инвариант эту таблицу не читает, поэтому код, который оставит в ней неверные данные, может быть засчитан. Добавьте для неё инвариант, например counter-matches-events или once-per-fact.`,
});

/**
 * Lists the starter's tables that the solution changes and no invariant reads, as `database.table`. `solved` is the
 * scenario with the solution applied. An inbox, an outbox or a job queue is left out, whatever its name: it controls
 * other work, and the invariants check that work.
 */
export function findUncheckedTables(solved: Scenario, starter: WorldState): string[] {
  const processes = listCodeProcesses(solved);
  const editable = solved.challenge?.parts.filter(({ kind, solution }) => kind === 'code' && solution !== null) ?? [];
  const readsEffects = solved.branches.some(({ invariants }) =>
    invariants.some((name) => effectReaders.includes(name)),
  );
  return solved.databases.flatMap(({ name: database, schema: source }) => {
    const schema = splitStatements(source.kind === 'custom' ? source.sql : '').map(({ tokens }) => tokens);
    const ownProcesses = processes.filter((process) => process.database === database);
    const changed = ownProcesses
      .filter(({ name, instanceOf = name }) => editable.some((part) => part.of === instanceOf))
      .flatMap(({ code }) => listInstructions(code))
      .flatMap((instruction) => listTargets(expand(tokensOf(instruction), schema)));
    return [...(starter.databases.get(database) ?? [])].flatMap(([shownName, { info }]) => {
      const table = { name: shownName.split('.').at(-1) ?? '', schema };
      const role = info.binding?.role;
      if (!changed.includes(table.name) || (role && (role !== 'effect' || readsEffects))) return [];
      if (builtInTables.includes(table.name) || isNamedByInvariant(solved, database, shownName, table)) return [];
      return ownProcesses.some(({ code }) => controlsWork(table, code)) ? [] : `${database}.${shownName}`;
    });
  });
}

function isNamedByInvariant({ branches, databases }: Scenario, database: string, shownName: string, table: Table) {
  const isSame = (name: string) => (databases.find((spec) => spec.name === name)?.replica?.of ?? name) === database;
  return branches.some(
    ({ dataInvariants, customInvariants }) =>
      dataInvariants.flatMap(requiredColumns).some((read) => isSame(read.database) && read.table === shownName) ||
      customInvariants.some((query) => {
        const tokens = codeTokens(query.sql);
        return [query.database, ...listNames(tokens)].some(isSame) && uses(tokens, table);
      }),
  );
}

const tokensOf = (instruction: Instruction): Statement => (instruction.kind === 'sql' ? instruction.tokens : []);

const isParameter = (tokens: Statement, index: number) => tokens[index - 1]?.text === ':';

const listNames = (tokens: Statement) =>
  tokens.flatMap((token, index) => (isName(token) && !isParameter(tokens, index) ? token.value : []));

const uses = (tokens: Statement, { name, schema }: Table) => listNames(expand(tokens, schema)).includes(name);

/** Names the tables that the SQL writes to. */
function listTargets(tokens: Statement): string[] {
  return tokens.flatMap((token, index) => {
    const previous = tokens[index - 1];
    const precedesTarget =
      (isWord(token, 'into', 'from', 'table') && isWord(previous, 'insert', 'merge', 'delete', 'truncate')) ||
      (isWord(token, 'update', 'truncate') &&
        !isWord(previous, 'for', 'key') &&
        !isWord(tokens[index + 1], 'set', 'table', 'on', 'of', 'or'));
    return precedesTarget ? (nameAt(tokens, skipModifiers(tokens, index + 1))?.token.value ?? []) : [];
  });
}

/** Appends the code that the statement runs indirectly: its DO block, views, functions and triggers. */
function expand(statement: Statement, schema: readonly Statement[]): Statement {
  const tokens = [...statement, ...findBodies(statement).flatMap(({ value }) => codeTokens(value))];
  const called = schema.filter((definition) => isCalledBy(tokens, definition));
  const rest = schema.filter((definition) => !called.includes(definition));
  return [...tokens, ...called.flatMap((definition) => expand(definition, rest))];
}

function isCalledBy(tokens: Statement, definition: Statement): boolean {
  const nameAfter = (index: number) => nameAt(definition, index + 1)?.token.value ?? '';
  const kindIndex = definition.findIndex((token) => isWord(token, 'table', 'view', 'function', 'procedure', 'trigger'));
  if (kindIndex < 0 || isWord(definition[kindIndex], 'table')) return false;
  if (!isWord(definition[kindIndex], 'trigger')) return listNames(tokens).includes(nameAfter(kindIndex));
  return listTargets(tokens).includes(nameAfter(definition.findIndex((token) => isWord(token, 'on'))));
}

/** Whether the table's rows decide if the code does anything besides changing that table, or with which values. */
function controlsWork(table: Table, code: Code): boolean {
  const isOtherWork = (instruction: Instruction) =>
    instruction.kind === 'sql'
      ? listTargets(expand(instruction.tokens, table.schema)).some((target) => target !== table.name)
      : !['if', 'each', 'begin'].includes(instruction.kind);
  const instructions = flatten([...code.main, ...code.errorSections.flatMap(({ body }) => body)]);
  return instructions.some((statement, index) => {
    const tokens = tokensOf(statement);
    if (!uses(tokens, table)) return false;
    const later = instructions.slice(index + 1);
    const nextStatement = later.findIndex(setsRows);
    const tests = later
      .slice(0, nextStatement < 0 ? undefined : nextStatement)
      .filter(({ kind }) => kind === 'if' || kind === 'each');
    const dependents = [...flatten(tests), ...later.filter((instruction) => usesResult(instruction, tokens))];
    const feedsQuery = (instruction: Instruction) => setsRows(instruction) && !uses(tokensOf(instruction), table);
    return (
      [statement, ...dependents].some(isOtherWork) ||
      dependents.some(feedsQuery) ||
      detectsDuplicates(tokens, table, code)
    );
  });
}

function usesResult(instruction: Instruction, statement: Statement): boolean {
  const start = statement.findIndex((token) => isWord(token, 'select', 'returning'));
  if (start < 0) return false;
  if (instruction.kind === 'send' || instruction.kind === 'effect') return true;
  const end = statement.findLastIndex((token) => isWord(token, 'from', 'returning'));
  const columns = isWord(statement[end], 'returning') ? statement.slice(end) : statement.slice(start, end);
  const isReturned = (name: string) => columns.some((token) => isOperator(token, '*') || token.value === name);
  return tokensOf(instruction).some(({ value }, index, tokens) => isParameter(tokens, index) && isReturned(value));
}

/** Whether the statement can violate a unique key of the table, in code that handles such an error. */
function detectsDuplicates(statement: Statement, { name, schema }: Table, { errorSections }: Code): boolean {
  const words = listNames(expand(statement, schema));
  const hasKey = schema.some(
    (tokens) =>
      listNames(tokens).includes(name) && tokens.some((token) => isWord(token, 'primary', 'unique', 'exclude')),
  );
  const isHandled = errorSections.some(({ error }) => error !== 'bad data');
  return hasKey && isHandled && words.includes('insert') && !words.includes('conflict');
}
