import { assertDefined } from '../../../common/base/assert.ts';
import { type RoleBinding, textOffset } from '../../../common/model/sql.ts';
import {
  type Database,
  type DatabaseServer,
  EngineBroken,
  LimitExceeded,
  type TableRows,
} from '../../../servers/postgres/database.ts';
import { DefinitionFailed } from '../../../servers/postgres/definition-failed.ts';
import { everySchema, mayUseSchemas } from '../../../servers/postgres/schemas/schema-map.ts';
import { identifier, literal } from '../../../servers/postgres/sql/quote.ts';
import { quoteTable } from '../../../servers/postgres/table.ts';
import { programOf } from '../../programs/registry.ts';
import { builtInSchemas, type SchemaDefinition } from '../../programs/schemas.ts';
import { locateInFiles } from '../../scenario/link/schema-source.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { DatabaseSpec, ProcessSpec, ReplicaSpec, SeedRow } from '../../scenario/setup.ts';
import type { DatabaseInfo } from '../../trace/event.ts';
import type { RowsCommitted } from '../../trace/store-event.ts';
import { processVariant } from '../participants/variant.ts';
import { ScenarioFailed, SetupStopped } from '../scenario-failed.ts';
import { withTypedPendingValues } from './pending-values.ts';
import type { Replication } from './replication.ts';

export type Definition = Omit<SchemaDefinition, 'tables'>;

export interface CreatedDatabase {
  readonly database: Database;
  readonly info: DatabaseInfo;
  /** The initial rows. */
  readonly rows: RowsCommitted;
}

/**
 * Creates a database and returns a function that assigns the table roles. That function sends queries, so call it only
 * after all databases exist: the explorer's cache treats the state at the first query as the initial state.
 * @throws ScenarioFailed if PostgreSQL rejects the definition, or a role names a missing table or column.
 * @throws SetupStopped if the definition exceeds a limit or crashes PostgreSQL.
 */
export async function createDatabase(
  spec: DatabaseSpec,
  definition: Definition,
  server: DatabaseServer,
  replication: Replication,
  isOnly: boolean,
): Promise<() => Promise<CreatedDatabase>> {
  const replica = spec.replica && (await createReplica(spec.name, spec.replica, server, replication));
  if (replica) return async () => replica;
  const database = await runDefinition(spec, definition.sql, server, isOnly);
  for (const binding of definition.bindings) checkBinding(spec, binding, database.initial);
  return () => assignRoles(spec, definition, database);
}

async function assignRoles(spec: DatabaseSpec, definition: Definition, database: Database): Promise<CreatedDatabase> {
  const tables = database.initial;
  const bindings: RoleBinding[] = [];
  for (const binding of definition.bindings) bindings.push(await withTypedPendingValues(binding, spec, database));
  const info = tables.map(({ table, columns, types }) => ({
    name: table,
    columns,
    types,
    binding: bindings.find((binding) => binding.table === table) ?? null,
  }));
  return { database, info: { name: spec.name, tables: info }, rows: initialRows(database) };
}

/** A replica's tables get no roles, so that invariants do not count the primary's rows twice. */
async function createReplica(
  name: string,
  spec: ReplicaSpec,
  server: DatabaseServer,
  replication: Replication,
): Promise<CreatedDatabase> {
  const database = await server.createReplica(name, spec.of);
  replication.add(database, spec);
  const tables = database.initial.map(({ table, columns, types }) => ({ name: table, columns, types, binding: null }));
  const replica = { of: spec.of, lag: spec.lagMilliseconds };
  return { database, info: { name, replica, tables }, rows: initialRows(database) };
}

function initialRows({ name, initial }: Database): RowsCommitted {
  const changes = initial.flatMap(({ table, rows }) =>
    rows.map((after) => ({ table, kind: 'insert', before: null, after }) as const),
  );
  return { kind: 'rows-committed', database: name, changes };
}

/** The name and SQL of each database; null if the scenario has a replica. */
export function buildDefinitions(
  { databases, processes }: Scenario,
  variant: string | undefined,
): readonly (readonly [name: string, sql: string])[] | null {
  if (databases.some(({ replica }) => replica !== null)) return null;
  return databases.map((spec) => [spec.name, withSeedRows(spec, resolveSchema(spec, processes, variant).sql)]);
}

/** The variants that use a database may replace its built-in schema, and may add tables to any schema. */
export function resolveSchema(
  { name, schema, bindings }: DatabaseSpec,
  processes: readonly ProcessSpec[],
  variant: string | undefined,
): Definition {
  const databaseUsers = processes.filter(({ database }) => database === name);
  const variants = databaseUsers.map((spec) => processVariant(spec, variant).variant);
  const additions = [...new Set(variants.flatMap(({ addition }) => addition ?? []))];
  const startSql = databaseUsers.flatMap((spec) => {
    const { programOptions } = processVariant(spec, variant);
    return Object.values(programOf(spec).startSql?.(programOptions) ?? {});
  });
  const withAdditions = (base: string) => [base, ...additions.map((addition) => addition.sql), ...startSql].join('\n');
  if (schema.kind === 'custom') return { sql: withAdditions(schema.sql), bindings: bindings ?? [] };
  // An external handler is written for the correct schema, even if a buggy variant shares its database.
  const hasExternalHandler = databaseUsers.some(({ externalHandler }) => externalHandler);
  const variantSchema = hasExternalHandler ? undefined : variants.find((candidate) => candidate.schema)?.schema;
  const definition = variantSchema ?? assertDefined(builtInSchemas[schema.name], `schema ${schema.name}`);
  let defaultBindings = definition.bindings;
  for (const addition of additions) if (addition.bindings) defaultBindings = addition.bindings(defaultBindings);
  return { sql: withAdditions(definition.sql), bindings: bindings ?? defaultBindings };
}

function insertStatement({ table, columns, row }: SeedRow, schema: string): string {
  const names = columns === null ? '' : ` (${columns.map(identifier).join(', ')})`;
  const values = row.map((value) => (value === null ? 'NULL' : literal(value))).join(', ');
  return `;INSERT INTO ${quoteTable(table, schema)}${names} OVERRIDING SYSTEM VALUE VALUES (${values})`;
}

function withSeedRows({ rows }: DatabaseSpec, schema: string): string {
  if (rows.length === 0) return schema;
  return [withSessionPath(schema), ...rows.map((row) => insertStatement(row, schema))].join('\n');
}

/** Lets the SQL after the schema find a table by its bare name. */
export function withSessionPath(schema: string): string {
  return mayUseSchemas(schema) ? `${schema}\n;SET search_path = ${everySchema}` : schema;
}

/** Runs a schema and inserts the `rows`. Throws what {@link createDatabase} throws. */
export async function runDefinition(
  spec: DatabaseSpec,
  schema: string,
  server: DatabaseServer,
  isOnly: boolean,
): Promise<Database> {
  const definition = withSeedRows(spec, schema);
  try {
    return await server.createDatabase(spec.name, definition, isOnly);
  } catch (error) {
    // If built-in SQL alone crashes PostgreSQL, that is our bug and not an error in the scenario.
    const hasUserSql = spec.schema.kind === 'custom' || spec.rows.length > 0;
    if (error instanceof LimitExceeded || (error instanceof EngineBroken && hasUserSql)) {
      throw new SetupStopped(`databases: ${spec.name}`, spec.line, error);
    }
    throw error instanceof DefinitionFailed ? toScenarioFailed(spec, schema, definition, error) : error;
  }
}

/** Locates the rejected statement in the scenario. */
function toScenarioFailed(
  spec: DatabaseSpec,
  schema: string,
  definition: string,
  { problem, statement }: DefinitionFailed,
): ScenarioFailed {
  const row = statement === null ? undefined : rowAt(spec.rows, schema, statement.start);
  const place = row ? `: rows: ${row.table}` : fileLocation(spec, definition, problem, statement);
  const subject = `databases: ${spec.name}${place}`;
  const line = row?.line ?? spec.line;
  if (problem.kind === 'refused') {
    return new ScenarioFailed(subject, line, { kind: 'refused', words: problem.unsupported.words }, null);
  }
  if (problem.kind !== 'error') return new ScenarioFailed(subject, line, problem, null);
  const { message, position } = problem.failure;
  // The INSERT for a seed row is generated, so showing it would not help the author.
  if (statement === null || row) return new ScenarioFailed(subject, line, { kind: 'postgres', message }, null);
  const file = spec.schema.kind === 'custom' && spec.schema.from !== null ? spec.schema.sql : '';
  const isFromFile = statement.end <= file.length;
  const text = definition.slice(statement.start, statement.end);
  // PostgreSQL's position counts from the start of the whole definition.
  const charactersBefore = [...definition.slice(0, statement.start)].length;
  const failedStatement = {
    text,
    position: position === null ? null : position - charactersBefore,
    ...(isFromFile ? { isFromFile } : {}),
  };
  return new ScenarioFailed(subject, line, { kind: 'postgres', message }, failedStatement);
}

/** The schema file and the line of the error; empty for inline SQL. */
function fileLocation(
  { schema }: DatabaseSpec,
  definition: string,
  problem: DefinitionFailed['problem'],
  statement: DefinitionFailed['statement'],
): string {
  if (schema.kind !== 'custom' || schema.from === null) return '';
  if (statement === null) return `: ${schema.from}`;
  const position = problem.kind === 'error' ? problem.failure.position : null;
  const offset = position === null ? statement.start : textOffset(definition, position);
  return `: ${locateInFiles(schema, offset)}`;
}

/** The seed row whose INSERT starts at `offset` in the definition. */
function rowAt(rows: readonly SeedRow[], schema: string, offset: number): SeedRow | undefined {
  let end = withSessionPath(schema).length;
  if (offset <= end) return undefined;
  for (const row of rows) {
    end += `\n${insertStatement(row, schema)}`.length;
    if (offset <= end) return row;
  }
  return undefined;
}

function checkBinding(spec: DatabaseSpec, binding: RoleBinding, tables: readonly TableRows[]): void {
  const subject = `databases: ${spec.name}: roles`;
  const boundTable = tables.find(({ table }) => table === binding.table);
  if (!boundTable) {
    const known = tables.map(({ table }) => table);
    throw new ScenarioFailed(subject, spec.line, { kind: 'no-table', table: binding.table, known }, null);
  }
  for (const column of [binding.eventColumn, ...(binding.pendingColumns ?? [])]) {
    if (boundTable.columns.includes(column)) continue;
    const { table, columns: known } = boundTable;
    throw new ScenarioFailed(subject, spec.line, { kind: 'no-column', table, column, known }, null);
  }
}
