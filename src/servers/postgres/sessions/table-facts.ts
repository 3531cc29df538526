import { present } from '../../../common/base/assert.js';
import type { Backend } from '../pglite/backend.js';
import { identifier, literal } from '../sql/quote.js';

/** Catalog data needed to read, write and lock single rows of a table or partition. */
export interface TableFacts {
  readonly name: string;
  /** The schema-qualified, quoted name. */
  readonly target: string;
  /** `ONLY target`, or just `target` for a partitioned table, whose rows are in its partitions. */
  readonly source: string;
  /** The column names in `SELECT *` order. */
  readonly columns: readonly string[];
  /** All but generated columns. `updatable` also omits GENERATED ALWAYS identity columns. */
  readonly insertable: readonly string[];
  readonly updatable: readonly string[];
  /** The columns that identify a row: the primary key, or else a unique NOT NULL key. Empty if there is neither. */
  readonly key: readonly string[];
  /** Whether it has user triggers or rules. */
  readonly runsCode: boolean;
  /** The name of the table that it is a partition of, if any. */
  readonly partitionOf: string | null;
}

/** Catalog data of one database. It can be cached, because sessions cannot change the schema. */
export interface DatabaseFacts {
  readonly byOid: ReadonlyMap<string, TableFacts>;
  readonly byName: ReadonlyMap<string, TableFacts>;
  /** Sequence names, ready for use in SQL. */
  readonly sequences: readonly string[];
  /** Whether any constraint or trigger is INITIALLY DEFERRED. */
  readonly hasDeferredChecks: boolean;
}

interface Column {
  readonly name: string;
  readonly identity: string;
  readonly generated: boolean;
  readonly notNull: boolean;
}

/** Reads the catalog for the schema named `database`. */
export function readTableFacts(backend: Backend, database: string): DatabaseFacts {
  const schema = `${literal(identifier(database))}::regnamespace`;
  const columns = readColumns(backend, schema);
  const indexes = readIndexes(backend, schema, columns);
  const { rows } = backend.runInternal(
    `SELECT c.oid, c.relname, c.relkind,
       (SELECT p.relname FROM pg_catalog.pg_inherits i JOIN pg_catalog.pg_class p ON p.oid = i.inhparent
        WHERE i.inhrelid = c.oid AND c.relispartition),
       c.relhasrules OR EXISTS (
       SELECT FROM pg_catalog.pg_trigger t WHERE t.tgrelid = c.oid AND NOT t.tgisinternal
         AND t.tgname NOT IN ('!inbox_sim_rows', '!inbox_sim_truncate'))
     FROM pg_catalog.pg_class c WHERE c.relnamespace = ${schema} AND c.relkind IN ('r', 'p')`,
  );
  const tables = rows.map(([oid, found, kind, partitionOf = null, code]): [string, TableFacts] => {
    const [id, name] = [present(oid, 'oid'), present(found, 'name')];
    const layout = buildTableFacts(database, name, kind === 'p', columns.get(id) ?? [], indexes.get(id) ?? []);
    const runsCode = code === 't';
    return [id, { ...layout, runsCode, partitionOf }];
  });
  return {
    byOid: new Map(tables),
    byName: new Map(tables.map(([, table]) => [table.name, table])),
    sequences: queryNames(
      backend,
      `SELECT c.oid::regclass::text FROM pg_catalog.pg_class c WHERE c.relnamespace = ${schema} AND c.relkind = 'S'
         AND c.relname NOT LIKE '!inbox\\_sim\\_%' ORDER BY c.oid`,
    ),
    hasDeferredChecks:
      queryNames(
        backend,
        `SELECT t.tgname FROM pg_catalog.pg_trigger t JOIN pg_catalog.pg_class c ON c.oid = t.tgrelid
         WHERE c.relnamespace = ${schema} AND t.tginitdeferred LIMIT 1`,
      ).length > 0,
  };
}

/** The tables that a statement on `table` may write to: itself and its partitions, at any depth. */
export function withPartitions(table: TableFacts, facts: DatabaseFacts): TableFacts[] {
  const partitions = [...facts.byName.values()].filter(({ partitionOf }) => partitionOf === table.name);
  return [table, ...partitions.flatMap((partition) => withPartitions(partition, facts))];
}

function buildTableFacts(
  database: string,
  name: string,
  isPartitioned: boolean,
  columns: readonly Column[],
  indexes: readonly UniqueIndex[],
): Omit<TableFacts, 'runsCode' | 'partitionOf'> {
  const target = `${identifier(database)}.${identifier(name)}`;
  const writable = columns.filter(({ generated }) => !generated);
  return {
    name,
    target,
    source: isPartitioned ? target : `ONLY ${target}`,
    columns: columns.map((column) => column.name),
    insertable: writable.map((column) => column.name),
    updatable: writable.filter(({ identity }) => identity !== 'a').map((column) => column.name),
    key: (indexes.find(({ isPrimary }) => isPrimary) ?? indexes.find(({ isKey }) => isKey))?.columns ?? [],
  };
}

function readColumns(backend: Backend, schema: string): Map<string, Column[]> {
  const { rows } = backend.runInternal(
    `SELECT a.attrelid, a.attname, a.attidentity, a.attgenerated <> '', a.attnotnull
     FROM pg_catalog.pg_attribute a JOIN pg_catalog.pg_class c ON c.oid = a.attrelid
     WHERE c.relnamespace = ${schema} AND c.relkind IN ('r', 'p') AND a.attnum > 0 AND NOT a.attisdropped
     ORDER BY a.attrelid, a.attnum`,
  );
  const columns = new Map<string, Column[]>();
  for (const [oid, name, identity, generated, notNull] of rows) {
    const column = {
      name: present(name, 'column'),
      identity: identity ?? '',
      generated: generated === 't',
      notNull: notNull === 't',
    };
    columns.set(present(oid, 'oid'), [...(columns.get(present(oid, 'oid')) ?? []), column]);
  }
  return columns;
}

interface UniqueIndex {
  readonly isPrimary: boolean;
  /** Whether it identifies every row: not partial, no expressions, no nullable columns. */
  readonly isKey: boolean;
  readonly columns: readonly string[];
}

function readIndexes(
  backend: Backend,
  schema: string,
  columns: ReadonlyMap<string, readonly Column[]>,
): Map<string, UniqueIndex[]> {
  const { rows } = backend.runInternal(
    `SELECT i.indrelid, i.indisprimary, i.indpred IS NULL AND i.indexprs IS NULL,
       (SELECT pg_catalog.string_agg(a.attname, pg_catalog.chr(1) ORDER BY a.attnum) FROM pg_catalog.pg_attribute a
        WHERE a.attrelid = i.indrelid AND a.attnum = ANY (i.indkey::int2[]) AND a.attnum > 0)
     FROM pg_catalog.pg_index i JOIN pg_catalog.pg_class c ON c.oid = i.indexrelid
     WHERE c.relnamespace = ${schema} AND (i.indisunique OR i.indisexclusion) ORDER BY i.indexrelid`,
  );
  const indexes = new Map<string, UniqueIndex[]>();
  for (const [found, isPrimary, isSimple, list] of rows) {
    const oid = present(found, 'oid');
    const names = list === null || list === undefined ? [] : list.split('\u0001');
    const notNull = names.every((each) => columns.get(oid)?.some((column) => column.name === each && column.notNull));
    const index = {
      isPrimary: isPrimary === 't',
      isKey: isSimple === 't' && names.length > 0 && notNull,
      columns: names,
    };
    indexes.set(oid, [...(indexes.get(oid) ?? []), index]);
  }
  return indexes;
}

function queryNames(backend: Backend, query: string): string[] {
  return backend.runInternal(query).rows.map(([name]) => present(name, 'name'));
}
