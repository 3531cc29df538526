import { limits } from '../../../common/base/limits.ts';
import { type RoleBinding, type SqlValue, TABLE_ROLES } from '../../../common/model/sql.ts';
import type { Entry } from '../../../common/yaml/collections.ts';
import type { ReadFile } from '../../../common/yaml/read-file.ts';
import type { Reader } from '../../../common/yaml/reader.ts';
import { adaptDefinition } from '../../../servers/postgres/sql/adapted-sql.ts';
import { builtInSchemas } from '../../programs/schemas.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import type { DatabaseSpec, SchemaSource } from '../setup.ts';
import { linkRows } from './rows.ts';
import { linkSchema, locateInFiles, type WrittenSchema } from './schema-source.ts';
import { linkSchemaTables } from './statement.ts';
import type { DatabaseSymbol, SymbolTable } from './symbol-table.ts';
import { type TableNames, tableNamerFor } from './table-names.ts';

export type { ReadFile };

type ParsedDatabase = NonNullable<ParsedScenario['databases']>[number];

const reservedDatabases = ['public', 'postgres', 'information_schema', 'inbox_sim'];

/** Returns the databases and the contents of their schema files. Also sets `symbols.databases`. */
export function linkDatabases(
  parsed: ParsedScenario,
  symbols: SymbolTable,
  readFile: ReadFile,
): { readonly databases: readonly DatabaseSpec[]; readonly files: readonly string[] } {
  const { reader } = symbols;
  const firstOverLimit = parsed.databases?.[limits.databases];
  if (firstOverLimit) reader.wrongValue(firstOverLimit.name.span, { is: 'at-most-databases', count: limits.databases });
  const files: string[] = [];
  const entries = parsed.databases ?? [];
  const primaries = entries
    .filter(({ value }) => !value['replica-of'])
    .map((entry) => linkPrimary(entry, parsed, files, readFile, reader));
  const replicas = entries.flatMap((entry) => linkReplica(entry, entries, primaries, reader) ?? []);
  for (const { name } of entries) {
    if (reservedDatabases.includes(name.value) || name.value.startsWith('pg_')) {
      reader.report('reserved-name', name.span, { name: name.value });
    }
  }
  // Primaries must be created before their replicas.
  const linkedDatabases = [...primaries, ...replicas];
  symbols.databases = linkedDatabases.map(({ spec, tables, shownName }): DatabaseSymbol => {
    const { name, replica } = spec;
    const hasReplica = replicas.some((database) => database.spec.replica?.of === name);
    return {
      name,
      tables,
      isReplica: replica !== null,
      hasWalPosition: replica !== null || hasReplica,
      shownName,
    };
  });
  return { databases: linkedDatabases.map(({ spec }) => spec), files };
}

interface LinkedDatabase extends TableNames {
  readonly spec: DatabaseSpec;
}

/** Links a primary database. If its schema comes from a file, appends the file contents to `files`. */
function linkPrimary(
  { name, value }: ParsedDatabase,
  parsed: ParsedScenario,
  files: string[],
  readFile: ReadFile,
  reader: Reader,
): LinkedDatabase {
  if (value.lag) reader.wrongValue(value.lag.span, 'lag-of-replica');
  // A misspelled key has already been reported.
  if (!value.schema && !reader.isBroken(name.value)) {
    reader.report('missing-key', name.span, { keys: ['schema', 'replica-of'] });
  }
  const schema = value.schema && linkSchema(value.schema, readFile, reader);
  if (schema?.kind === 'custom' && schema.from !== null) files.push(schema.sql);
  const tables = value.schema ? linkTables(schema, value.schema, reader) : null;
  const definition = schema?.kind === 'custom' ? adaptDefinition(schema.sql) : null;
  const names = { tables, shownName: tableNamerFor(definition ?? '') };
  return {
    ...names,
    spec: {
      name: name.value,
      line: reader.lineOf(name),
      schema: schema ?? { kind: 'custom', sql: '', from: null, files: [] },
      replica: null,
      bindings: value.roles ? linkRoles(value.roles, names, parsed, reader) : null,
      rows: linkRows(value.rows ?? [], names, definition, reader),
    },
  };
}

/** Links a replica. Returns undefined if the entry is not a replica or its primary is invalid. */
function linkReplica(
  { name, value }: ParsedDatabase,
  entries: readonly ParsedDatabase[],
  primaries: readonly LinkedDatabase[],
  reader: Reader,
): LinkedDatabase | undefined {
  const { 'replica-of': primaryName, lag, schema, roles, rows } = value;
  if (!primaryName) return undefined;
  const primaryOnlyKey = [schema, roles, rows?.[0]?.name].find((located) => located !== undefined);
  if (primaryOnlyKey) reader.wrongValue(primaryOnlyKey.span, 'only-lag-beside-replica');
  if (!lag && !reader.isBroken(name.value)) reader.report('missing-key', primaryName.span, { keys: ['lag'] });
  if (lag?.value === 0) reader.wrongValue(lag.span, 'some-lag');
  if (primaryName.value === name.value) return reader.wrongValue(primaryName.span, 'other-primary', primaryName.value);
  const primary = primaries.find(({ spec }) => spec.name === primaryName.value);
  if (!primary) {
    if (entries.some((entry) => entry.name.value === primaryName.value))
      return reader.wrongValue(primaryName.span, 'no-cascade', primaryName.value);
    return reader.unknownName(
      'database',
      primaryName,
      primaries.map(({ spec }) => spec.name),
    );
  }
  const lagMilliseconds = lag && lag.value !== 'manual' ? lag.value : null;
  return {
    ...primary,
    spec: {
      ...primary.spec,
      name: name.value,
      line: reader.lineOf(name),
      bindings: [],
      rows: [],
      replica: { of: primaryName.value, lagMilliseconds },
    },
  };
}

/**
 * Returns the schema's table names, or null if the schema is invalid or they cannot be determined without running it.
 */
function linkTables(
  schema: SchemaSource | undefined,
  writtenSchema: WrittenSchema,
  reader: Reader,
): readonly string[] | null {
  if (!schema) return null;
  if (schema.kind === 'built-in') return builtInSchemas[schema.name]?.tables ?? [];
  const locate = (offset: number) => locateInFiles(schema, offset);
  return linkSchemaTables({ value: adaptDefinition(schema.sql), span: writtenSchema.span }, locate, reader);
}

function linkRoles(
  roles: NonNullable<ParsedDatabase['value']['roles']>,
  { tables, shownName }: TableNames,
  parsed: ParsedScenario,
  reader: Reader,
): RoleBinding[] {
  const groups = (parsed.groups ?? []).map(({ name }) => name.value);
  return TABLE_ROLES.flatMap((role) =>
    (roles[role] ?? []).map((binding): RoleBinding => {
      const { table, event, pending, group } = binding;
      if (tables && !tables.includes(shownName(table.value))) reader.unknownName('table', table, tables);
      if (group && !groups.includes(group.value)) reader.unknownName('group', group, groups);
      // These two stored codes name the rule that was broken: no group in a source, and `pending` only in a source.
      if (group && role === 'source') reader.wrongValue(group.span, 'group-not-in-source');
      const [misplacedPending] = role === 'source' ? [] : (pending ?? []);
      if (misplacedPending) reader.wrongValue(misplacedPending.name.span, 'pending-in-source');
      return {
        table: shownName(table.value),
        role,
        eventColumn: event?.value ?? 'event_id',
        ...(pending ? linkPending(pending) : {}),
        ...(group ? { group: group.value } : {}),
      };
    }),
  );
}

function linkPending(
  pending: readonly Entry<readonly { readonly sql: SqlValue }[]>[],
): Pick<RoleBinding, 'pendingColumns' | 'pendingValues'> {
  const pendingColumns = pending.map(({ name }) => name.value);
  const pendingValues = pending.map(({ value }) => value.map(({ sql }) => sql));
  return pendingValues.flat().every((value) => value === null) ? { pendingColumns } : { pendingColumns, pendingValues };
}
