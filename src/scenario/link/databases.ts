import { limits } from '../../base/limits.js';
import type { FileProblem } from '../../model/diagnostic.js';
import { type RoleBinding, TABLE_ROLES } from '../../model/sql.js';
import { adaptDefinition, mentionsPublic } from '../../postgres/sql/adapted-sql.js';
import { builtInSchemas } from '../../programs/schemas.js';
import type { ReadScenario } from '../grammar/scenario.js';
import type { DatabaseSpec, SchemaSource } from '../setup.js';
import type { Located, Reader } from '../yaml/reader.js';
import { linkRows } from './rows.js';
import { linkSchemaTables } from './statement.js';
import type { DatabaseSymbol, SymbolTable } from './symbol-table.js';

/** Reads a file by its path relative to the scenario. */
export type ReadFile = (name: string) => { readonly text: string } | { readonly problem: FileProblem };

type ReadDatabase = NonNullable<ReadScenario['databases']>[number];

const reservedDatabases = ['public', 'postgres', 'information_schema', 'inbox_sim'];

/** Returns the databases and the contents of their schema files. Also sets `symbols.databases`. */
export function linkDatabases(
  read: ReadScenario,
  symbols: SymbolTable,
  readFile: ReadFile,
): { readonly databases: readonly DatabaseSpec[]; readonly files: readonly string[] } {
  const { reader } = symbols;
  const firstOverLimit = read.databases?.[limits.databases];
  if (firstOverLimit) reader.wrongValue(firstOverLimit.name.span, { is: 'at-most-databases', count: limits.databases });
  const files: string[] = [];
  const entries = read.databases ?? [];
  const primaries = entries
    .filter(({ value }) => !value['replica-of'])
    .map((entry) => linkPrimary(entry, read, files, readFile, reader));
  const replicas = entries.flatMap((entry) => linkReplica(entry, entries, primaries, reader) ?? []);
  for (const { name } of entries) {
    if (reservedDatabases.includes(name.value) || name.value.startsWith('pg_')) {
      reader.report('reserved-name', name.span, { name: name.value });
    }
  }
  // Primaries must be created before their replicas.
  const all = [...primaries, ...replicas];
  symbols.databases = all.map(({ spec, tables }): DatabaseSymbol => {
    const { name, replica } = spec;
    const hasReplica = replicas.some((each) => each.spec.replica?.of === name);
    return {
      name,
      tables,
      isReplica: replica !== null,
      hasWalPosition: replica !== null || hasReplica,
      usesPublicSchema: spec.schema.kind === 'custom' && mentionsPublic(spec.schema.sql),
    };
  });
  return { databases: all.map(({ spec }) => spec), files };
}

interface LinkedDatabase {
  readonly spec: DatabaseSpec;
  readonly tables: readonly string[] | null;
}

/** If the schema comes from a file, appends its contents to `files`. */
function linkPrimary(
  { name, value }: ReadDatabase,
  read: ReadScenario,
  files: string[],
  readFile: ReadFile,
  reader: Reader,
): LinkedDatabase {
  if (value.lag) reader.wrongValue(value.lag.span, 'lag-of-replica');
  // A misspelt key has already been reported.
  if (!value.schema && !reader.isBroken(name.value)) {
    reader.report('missing-key', name.span, { keys: ['schema', 'replica-of'] });
  }
  const schema = value.schema && linkSchema(value.schema, readFile, reader);
  if (schema?.kind === 'custom' && schema.from !== null) files.push(schema.sql);
  const tables = value.schema ? linkTables(schema, value.schema, reader) : null;
  return {
    tables,
    spec: {
      name: name.value,
      line: reader.lineOf(name),
      schema: schema ?? { kind: 'custom', sql: '', from: null },
      replica: null,
      bindings: value.roles ? linkRoles(value.roles, tables, read, reader) : null,
      rows: linkRows(value.rows ?? [], tables, schema?.kind === 'custom' ? adaptDefinition(schema.sql) : null, reader),
    },
  };
}

/** Undefined if the entry is not a replica, or if its primary is invalid. */
function linkReplica(
  { name, value }: ReadDatabase,
  entries: readonly ReadDatabase[],
  primaries: readonly LinkedDatabase[],
  reader: Reader,
): LinkedDatabase | undefined {
  const { 'replica-of': of, lag, schema, roles, rows } = value;
  if (!of) return undefined;
  const stray = schema?.span ?? roles?.span ?? rows?.[0]?.name.span;
  if (stray) reader.wrongValue(stray, 'only-lag-beside-replica');
  if (!lag && !reader.isBroken(name.value)) reader.report('missing-key', of.span, { keys: ['lag'] });
  if (lag?.value === 0) reader.wrongValue(lag.span, 'some-lag');
  if (of.value === name.value) return reader.wrongValue(of.span, 'other-primary', of.value);
  const primary = primaries.find(({ spec }) => spec.name === of.value);
  if (!primary) {
    if (entries.some((entry) => entry.name.value === of.value))
      return reader.wrongValue(of.span, 'no-cascade', of.value);
    return reader.unknownName(
      'database',
      of,
      primaries.map(({ spec }) => spec.name),
    );
  }
  const lagMilliseconds = lag && lag.value !== 'manual' ? lag.value : null;
  return {
    tables: primary.tables,
    spec: {
      ...primary.spec,
      name: name.value,
      line: reader.lineOf(name),
      bindings: [],
      rows: [],
      replica: { of: of.value, lagMilliseconds },
    },
  };
}

/** A single word is the name of a built-in schema, a path names a file, everything else is SQL. */
function linkSchema(schema: Located<string>, readFile: ReadFile, reader: Reader): SchemaSource | undefined {
  const { value, span } = schema;
  if (/^[\w-]+$/.test(value)) {
    if (Object.hasOwn(builtInSchemas, value)) return { kind: 'built-in', name: value };
    return reader.unknownName('schema', schema, Object.keys(builtInSchemas));
  }
  // No SQL statement starts with `./` or `../`, so such a path may contain spaces.
  const isPath = /^\.{1,2}[/\\][^\n]*$/.test(value) || (/\.sql$/i.test(value) && !/\s|;/.test(value));
  if (!isPath) return { kind: 'custom', sql: value, from: null };
  const file = readFile(value);
  if ('text' in file) return { kind: 'custom', sql: file.text, from: value };
  return reader.report('schema-file', span, { file: value, problem: file.problem });
}

/** Null if the schema is invalid, or if only running it would reveal its tables. */
function linkTables(schema: SchemaSource | undefined, at: Located<string>, reader: Reader): readonly string[] | null {
  if (!schema) return null;
  if (schema.kind === 'built-in') return builtInSchemas[schema.name]?.tables ?? [];
  return linkSchemaTables({ value: adaptDefinition(schema.sql), span: at.span }, schema.from, reader);
}

function linkRoles(
  roles: NonNullable<ReadDatabase['value']['roles']>,
  tables: readonly string[] | null,
  read: ReadScenario,
  reader: Reader,
): RoleBinding[] {
  const groups = (read.groups ?? []).map(({ name }) => name.value);
  return TABLE_ROLES.flatMap((role) =>
    (roles[role] ?? []).map((binding): RoleBinding => {
      const { table, event, pending, group } = binding;
      if (tables && !tables.includes(table.value)) reader.unknownName('table', table, tables);
      if (group && !groups.includes(group.value)) reader.unknownName('group', group, groups);
      if (group && role === 'source') reader.wrongValue(group.span, 'group-not-in-source');
      const [stray] = role === 'source' ? [] : (pending ?? []);
      if (stray) reader.wrongValue(stray.span, 'pending-in-source');
      return {
        table: table.value,
        role,
        eventColumn: event?.value ?? 'event_id',
        ...(pending ? { pendingColumns: pending.map(({ value }) => value) } : {}),
        ...(group ? { group: group.value } : {}),
      };
    }),
  );
}
