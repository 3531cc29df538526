import { present } from '../../../common/base/assert.js';
import type { Row } from '../../../common/model/sql.js';
import type { DatabaseRoles } from '../setup-sql.js';
import { identifier, literal } from '../sql/quote.js';
import type { Table } from '../table.js';

/**
 * Returns an SQL expression for the schema's OID. It is NULL, and matches no tables, if the definition dropped its
 * schema in a DO block.
 */
function schemaOidSql(database: string): string {
  return `to_regnamespace(${literal(identifier(database))})`;
}

/** Selects the tables and partitions of the schema `database`, for {@link captureStatements}. */
export function tablesQuery(database: string): string {
  return `SELECT relname, relkind, relispartition,
      (SELECT true FROM pg_catalog.pg_attribute WHERE attrelid = c.oid AND attgenerated = 'v' LIMIT 1)
    FROM pg_catalog.pg_class c WHERE relnamespace = ${schemaOidSql(database)} AND relkind IN ('r', 'p') ORDER BY oid`;
}

/** Whether {@link tablesQuery} found a table that needs `capture_listed`: one with partitions or virtual columns. */
export function needsColumnLists(tables: readonly Row[]): boolean {
  return tables.some(([, kind, , hasVirtualColumn]) => kind === 'p' || hasVirtualColumn === 't');
}

/** Selects the column list to pass to `capture_listed`, for each table that needs it. */
export function columnListsQuery(database: string): string {
  return `SELECT c.relname, string_agg(
      CASE a.attgenerated WHEN 'v' THEN pg_get_expr(d.adbin, d.adrelid) ELSE quote_ident(a.attname) END,
      ', ' ORDER BY a.attnum)
    FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid
      LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
    WHERE c.relnamespace = ${schemaOidSql(database)} AND NOT c.relispartition AND a.attnum > 0 AND NOT a.attisdropped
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
  const columnListByTable = new Map(columnLists.map(([name, columnList]) => [name, columnList]));
  const tables: Table[] = [];
  const statements: string[] = [];
  for (const [relation = null, kind, isPartition] of relations) {
    const name = present(relation, 'table name');
    const target = `${identifier(database)}.${identifier(name)}`;
    if (isPartition === 't') {
      const bothRoles = `${identifier(roles.session)}, ${identifier(roles.owner)}`;
      statements.push(`REVOKE TRUNCATE ON ${target} FROM ${bothRoles}`);
      continue;
    }
    tables.push({ name, source: kind === 'p' ? target : `ONLY ${target}` });
    const columnList = columnListByTable.get(name);
    const capture = columnList == null ? 'capture()' : `capture_listed(${literal(name)}, ${literal(columnList)})`;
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
