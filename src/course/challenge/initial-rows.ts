// A solution may change a schema, but the author's initial rows must still be there once PostgreSQL has run it.
// Otherwise an invariant could hold because it has nothing to check.

import type { Row, SqlValue } from '../../common/model/sql.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { DatabaseServer, InitialTable } from '../../servers/postgres/database.ts';
import { ScenarioFailed } from '../../simulator/engine/scenario-failed.ts';
import { resolveSchema, runDefinition } from '../../simulator/engine/world/databases.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import type { ChallengePart } from '../../simulator/scenario/challenge.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { canonicalValue, columnType, commonType } from '../../simulator/trace/values/value-type.ts';
import { StudentCodeError } from './code-errors.ts';
import { applyPartTexts } from './edited-challenge.ts';

/** Thrown if a student's schema or code removes or changes an initial row. */
export class InitialRowError extends StudentCodeError {}

interface Table extends InitialTable {
  readonly database: string;
}

/** An initial table, and the positions of its columns and rows that a solution must keep. */
interface Requirement {
  readonly table: Table;
  readonly columns: readonly number[];
  readonly rows: readonly number[];
}

const maxShownValueLength = 40;

const texts = {
  changed: (table: string, row: string): LocalText => ({
    en: `keep the challenge's initial rows: ${table} must start with the row (${row}), but your schema removes or changes it`,
    ru: `исходные строки задачи нужно сохранить: в ${table} с самого начала должна быть строка (${row}), а ваша схема удаляет или меняет её`,
  }),
};

/** The solutions of a class share these. */
const knownStarters = new WeakMap<LoadedScenario['file'], readonly Requirement[]>();
const knownExemptions = new WeakMap<LoadedScenario['file'], readonly string[]>();

/** `skipped-trials` stores these names. */
const nameRow = ({ database, table }: Table, row: number) => `initial row ${row + 1} of ${database}.${table}`;
const nameColumn = ({ database, table, columns }: Table, column: number) =>
  `initial values of ${database}.${table}.${columns[column]}`;

/**
 * Resets `server`. `edited` is the challenge with the student's texts.
 * @throws InitialRowError, or the error of a schema that cannot be created.
 */
export async function checkInitialRows(
  loaded: LoadedScenario,
  edited: Scenario,
  server: DatabaseServer,
): Promise<void> {
  if (!changesSchema(loaded.scenario, edited)) return;
  const required = await readStarter(loaded, server);
  if (required.length === 0) return;
  const tables = await createTables(edited, server);
  if (required.every((requirement) => findLostRows(requirement, tables).length === 0)) return;
  const exempt = new Set(await listExemptRows(loaded, server));
  for (const { table, ...all } of required) {
    const columns = all.columns.filter((column) => !exempt.has(nameColumn(table, column)));
    const rows = all.rows.filter((row) => !exempt.has(nameRow(table, row)));
    const [lostRow] = findLostRows({ table, columns, rows }, tables);
    if (lostRow === undefined) continue;
    const values = columns.map((column) => `${table.columns[column]} = ${showValue(table.rows[lostRow]?.[column])}`);
    throw new InitialRowError(`schema:${table.database}`, null, texts.changed(table.table, values.join(', ')));
  }
}

/** Names the initial columns and rows that the author's own solution does not keep. No solution has to keep them. */
export async function listExemptRows(loaded: LoadedScenario, server: DatabaseServer): Promise<readonly string[]> {
  const { file, scenario } = loaded;
  if (scenario.challenge?.kind !== 'fix') return [];
  if (scenario.challenge.isWithheld) return scenario.challenge.skippedSubtests;
  const names = knownExemptions.get(file) ?? (await compareAuthorsSolution(loaded, server));
  knownExemptions.set(file, names);
  return names;
}

async function compareAuthorsSolution(loaded: LoadedScenario, server: DatabaseServer): Promise<string[]> {
  const parts = listEditableSchemas(loaded.scenario);
  if (parts.every(({ start, solution }) => solution === start)) return [];
  const required = await readStarter(loaded, server);
  const tables = required.length > 0 && (await createAuthorsTables(loaded, 'solution', server));
  if (!tables) return [];
  return required.flatMap(({ table, columns, rows }) => {
    const ownColumns = findTable(table, tables)?.columns;
    const dropped = columns.filter((column) => ownColumns && !ownColumns.includes(table.columns[column] ?? ''));
    const lostRows = findLostRows({ table, rows, columns: columns.filter((kept) => !dropped.includes(kept)) }, tables);
    return [...dropped.map((column) => nameColumn(table, column)), ...lostRows.map((row) => nameRow(table, row))];
  });
}

function listEditableSchemas({ challenge }: Scenario): ChallengePart[] {
  return challenge?.parts.filter(({ kind, solution }) => kind === 'schema' && solution !== null) ?? [];
}

function changesSchema(original: Scenario, edited: Scenario): boolean {
  const normalize = (sql = '') => sql.replace(/[\s;]*(?:\n--)?\s*$/, '').trimStart();
  const editedParts = listEditableSchemas(edited);
  return listEditableSchemas(original).some(
    ({ id, start }) => normalize(start) !== normalize(editedParts.find((part) => part.id === id)?.start),
  );
}

async function readStarter(loaded: LoadedScenario, server: DatabaseServer): Promise<readonly Requirement[]> {
  const known = knownStarters.get(loaded.file);
  if (known) return known;
  const tables = ((await createAuthorsTables(loaded, 'start', server)) ?? []).filter(({ rows }) => rows.length > 0);
  // Random values come from one seeded sequence, so they change if a solution only adds a column with such a default.
  const shifted =
    tables.length > 0 && (await createAuthorsTables(loaded, 'start', server, 'SELECT gen_random_uuid();'));
  const listValues = ({ rows }: Table, column: number) => JSON.stringify(rows.map((row) => row[column]).sort());
  const requirements = tables.map((table) => {
    const twin = (shifted && findTable(table, shifted)) || table;
    const columns = [...table.columns.keys()].filter((index) => listValues(table, index) === listValues(twin, index));
    return { table, columns, rows: [...table.rows.keys()] };
  });
  knownStarters.set(loaded.file, requirements);
  return requirements;
}

/** Returns null if the schemas cannot be created, which `test` reports to the author. */
async function createAuthorsTables(
  loaded: LoadedScenario,
  version: 'start' | 'solution',
  server: DatabaseServer,
  firstStatement = '',
): Promise<Table[] | null> {
  const partTexts = (loaded.scenario.challenge?.parts ?? []).map((part) => [part.id, part[version] ?? part.start]);
  try {
    return await createTables(applyPartTexts(loaded, Object.fromEntries(partTexts)).scenario, server, firstStatement);
  } catch (error) {
    if (error instanceof StudentCodeError || error instanceof ScenarioFailed) return null;
    throw error;
  }
}

/** Creates every database as a run does, and returns the tables of the editable ones. */
async function createTables(scenario: Scenario, server: DatabaseServer, firstStatement = ''): Promise<Table[]> {
  const { databases, processes } = scenario;
  const editable = listEditableSchemas(scenario).map((part) => part.of);
  const tables: Table[] = [];
  await server.reset();
  for (const spec of databases.filter(({ replica }) => !replica)) {
    const { sql } = resolveSchema(spec, processes, undefined);
    const { initial } = await runDefinition(spec, firstStatement + sql, server, databases.length === 1);
    if (editable.includes(spec.name)) tables.push(...initial.map((table) => ({ ...table, database: spec.name })));
  }
  return tables;
}

function findTable({ database, table }: Table, tables: readonly Table[]): Table | undefined {
  return tables.find((other) => other.database === database && other.table === table);
}

/** Columns are matched by name, and may have another type. A column that is gone holds NULL. */
function findLostRows({ table, columns, rows }: Requirement, tables: readonly Table[]): number[] {
  const actual = findTable(table, tables);
  if (!actual) return [...rows];
  const typeIn = (owner: Table, name: string) => columnType({ ...owner, name: owner.table, binding: null }, name);
  const compared = columns.map((column) => {
    const name = table.columns[column] ?? '';
    return { name, type: commonType(typeIn(table, name), typeIn(actual, name)) };
  });
  const toKey = (owner: Table, row: Row = []) =>
    JSON.stringify(
      compared.map(({ name, type }) => {
        const value = row[owner.columns.indexOf(name)] ?? null;
        return value === null ? null : canonicalValue(type, value);
      }),
    );
  const spareCounts = new Map<string, number>();
  for (const key of actual.rows.map((row) => toKey(actual, row))) spareCounts.set(key, (spareCounts.get(key) ?? 0) + 1);
  return rows.filter((row) => {
    const key = toKey(table, table.rows[row]);
    const count = spareCounts.get(key) ?? 0;
    spareCounts.set(key, count - 1);
    return count <= 0;
  });
}

function showValue(value: SqlValue = null): string {
  if (value === null) return 'NULL';
  const characters = [...value];
  return characters.length > maxShownValueLength ? `${characters.slice(0, maxShownValueLength).join('')}…` : value;
}
