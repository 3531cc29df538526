import { present } from '../base/assert.js';
import type { Row } from '../model/sql.js';
import type { DatabaseRoles } from './bootstrap.js';
import type { Backend } from './pglite/backend.js';
import { type TypedResult, transactionIdPattern } from './server-ids.js';
import { lockingRead } from './sessions/open-transaction.js';
import { identifier, literal } from './sql/quote.js';
import { mayChangeSettings } from './sql/setting-words.js';

/** A table of a scenario's database. A partition counts as part of its root table. */
export interface Table {
  readonly name: string;
  /** The FROM item for the table's rows. It includes partitions and excludes inheritance children. */
  readonly source: string;
}

/** A scenario's database in PGlite. */
export interface DatabaseState {
  readonly definition: string;
  readonly roles: DatabaseRoles;
  /** Whether a later scenario may reuse the database: once emptied, it equals a newly created one. */
  reusable: boolean;
  /** Fixed once the definition has run. */
  tables: readonly Table[];
  /** The OIDs of each table's column types, in `SELECT *` order. */
  readonly columnTypes: Map<string, readonly number[]>;
  /** True for a replica. */
  readonly readOnly: boolean;
  /** Whether its functions may change settings, in which case any statement may. */
  readonly changesSettings: boolean;
  /** Whether its functions may lock rows. */
  readonly locksRows: boolean;
  /** Whether it may generate UUIDs, which come from a sequence here. */
  readonly generatesUuids: boolean;
  /** Whether its definition may expose or compare transaction ids. */
  readonly showsIds: boolean;
}

/** The state before the definition runs. The flags are cautious guesses from its text. */
export function newDatabaseState(definition: string, roles: DatabaseRoles, readOnly: boolean): DatabaseState {
  return {
    ...{ definition, roles, readOnly, reusable: false, tables: [], columnTypes: new Map() },
    changesSettings: mayChangeSettings(definition),
    locksRows: lockingRead.test(definition),
    generatesUuids: /uuid/i.test(definition),
    showsIds: transactionIdPattern.test(definition),
  };
}

/** The rows of a table, sorted by value. */
export interface TypedTable {
  readonly table: string;
  readonly result: TypedResult;
}

/** Rows are sorted by value, or by their text if a column type, such as json, has no ordering. */
export function readTables(backend: Backend, tables: readonly Table[]): TypedTable[] {
  if (tables.length === 0) return [];
  const all = tables.map(({ source }) => `SELECT * FROM ${source} t`);
  const { results, failure } = backend.script(all.map((query) => `${query} ORDER BY t`).join('; '));
  return tables.map(({ name: table }, index) => {
    const query = present(all[index], 'query');
    const ordered = failure ? backend.script(`${query} ORDER BY t`).results : results.slice(index);
    return { table, result: ordered[0] ?? backend.runInternal(`${query} ORDER BY t::text COLLATE "C"`) };
  });
}

/** Installs the triggers that record every row change in `inbox_sim.capture`. Returns the tables in creation order. */
export function installCapture(backend: Backend, database: string, roles: DatabaseRoles): Table[] {
  const { rows } = backend.runInternal(tablesQuery(database));
  const columnLists = needsColumnLists(rows) ? backend.runInternal(columnListsQuery(database)).rows : [];
  const { tables, statements } = captureStatements(rows, columnLists, { database, shared: 'inbox_sim', roles });
  if (statements.length > 0) backend.runInternal(statements.join('; '));
  return tables;
}

/** Yields NULL, and therefore no tables, if the definition dropped its schema in a DO block. */
function schemaOf(database: string): string {
  return `to_regnamespace(${literal(identifier(database))})`;
}

/** Selects the tables and partitions of the schema `database`, for {@link captureStatements}. */
export function tablesQuery(database: string): string {
  return `SELECT relname, relkind, relispartition,
      (SELECT true FROM pg_catalog.pg_attribute WHERE attrelid = c.oid AND attgenerated = 'v' LIMIT 1)
    FROM pg_catalog.pg_class c WHERE relnamespace = ${schemaOf(database)} AND relkind IN ('r', 'p') ORDER BY oid`;
}

/** Whether {@link tablesQuery} found a table that needs `capture_listed`: one with partitions or virtual columns. */
export function needsColumnLists(tables: readonly Row[]): boolean {
  return tables.some(([, kind, , virtual]) => kind === 'p' || virtual === 't');
}

/** Selects the column list to pass to `capture_listed`, for each table that needs it. */
export function columnListsQuery(database: string): string {
  return `SELECT c.relname, string_agg(
      CASE a.attgenerated WHEN 'v' THEN pg_get_expr(d.adbin, d.adrelid) ELSE quote_ident(a.attname) END,
      ', ' ORDER BY a.attnum)
    FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid
      LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
    WHERE c.relnamespace = ${schemaOf(database)} AND NOT c.relispartition AND a.attnum > 0 AND NOT a.attisdropped
      AND c.relkind IN ('r', 'p')
    GROUP BY c.oid, c.relname HAVING c.relkind = 'p' OR bool_or(a.attgenerated = 'v')`;
}

/**
 * Returns the tables of the schema `database` and the statements that attach the trigger functions of the schema
 * `shared` to them. TRUNCATE is revoked on partitions, even from the owner: it would remove some of the root table's
 * rows, and no trigger would report which.
 */
export function captureStatements(
  relations: readonly Row[],
  columnLists: readonly Row[],
  { database, shared, roles }: { database: string; shared: string; roles: DatabaseRoles },
): { tables: Table[]; statements: string[] } {
  const columns = new Map(columnLists.map(([name, list]) => [name, list]));
  const tables: Table[] = [];
  const statements: string[] = [];
  for (const [relation = null, kind, isPartition] of relations) {
    const name = present(relation, 'table name');
    const target = `${identifier(database)}.${identifier(name)}`;
    if (isPartition === 't') {
      const both = `${identifier(roles.session)}, ${identifier(roles.owner)}`;
      statements.push(`REVOKE TRUNCATE ON ${target} FROM ${both}`);
      continue;
    }
    tables.push({ name, source: kind === 'p' ? target : `ONLY ${target}` });
    const list = columns.get(name);
    const capture = list == null ? 'capture()' : `capture_listed(${literal(name)}, ${literal(list)})`;
    // Triggers fire in name order. The "!" lets these capture a row before a user's trigger writes the next one.
    statements.push(
      `CREATE TRIGGER "!inbox_sim_rows" AFTER INSERT OR UPDATE OR DELETE ON ${target}
         FOR EACH ROW EXECUTE FUNCTION ${shared}.${capture}`,
      `CREATE TRIGGER "!inbox_sim_truncate" AFTER TRUNCATE ON ${target}
         FOR EACH STATEMENT EXECUTE FUNCTION ${shared}.capture()`,
    );
  }
  return { tables, statements };
}
