import type { Row } from '../../common/model/sql.ts';
import type { ServerAddress } from '../../servers/postgres/server/address.ts';
import type { ServerConnection } from '../../servers/postgres/server/connection.ts';
import { identifier } from '../../servers/postgres/sql/quote.ts';
import { tableNameSql } from '../../servers/wire/postgres-proxy/gate-sql.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { Column, Table } from '../model/state.ts';
import { isUserTableSql, quotedNameSql, throwUnlessTransient } from './user-tables.ts';

/** The row limit per table. It exists because all tables are read several times a second. */
export const maxRows = 50_000;

/** Returns one row per table: its name, its FROM expression, its columns (JSON) and its primary key (JSON). */
const schemasQuery = `SELECT ${tableNameSql('c')} COLLATE "C", CASE c.relkind WHEN 'r' THEN 'ONLY ' ELSE '' END || ${quotedNameSql},
  (SELECT coalesce(json_agg(json_build_object(
    'name', a.attname,
    'type', (WITH RECURSIVE types AS (
        SELECT typname, typtype, typbasetype FROM pg_type WHERE oid = a.atttypid
        UNION ALL SELECT t.typname, t.typtype, t.typbasetype FROM pg_type t JOIN types ON t.oid = types.typbasetype)
      SELECT CASE typtype WHEN 'e' THEN 'enum' ELSE typname END FROM types WHERE typtype <> 'd'),
    'isKey', coalesce(a.attnum = ANY (k.conkey), false),
    'isUnique', EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisunique AND a.attnum = ANY (indkey)),
    'sequence', (SELECT ${tableNameSql('s')} FROM pg_class s WHERE s.relkind = 'S' AND s.oid = ANY (ARRAY(
      SELECT objid FROM pg_depend WHERE classid = 'pg_class'::regclass AND refclassid = 'pg_class'::regclass
        AND refobjid = c.oid AND refobjsubid = a.attnum AND deptype = 'i'
      UNION ALL SELECT refobjid FROM pg_attrdef d JOIN pg_depend ON classid = 'pg_attrdef'::regclass AND objid = d.oid
        WHERE d.adrelid = c.oid AND d.adnum = a.attnum AND refclassid = 'pg_class'::regclass)) ORDER BY s.oid LIMIT 1),
    'references', (SELECT json_build_object('table', ${tableNameSql('r')}, 'column', ra.attname)
      FROM pg_constraint f JOIN pg_class r ON r.oid = f.confrelid
        JOIN pg_attribute ra ON ra.attrelid = r.oid AND ra.attnum = f.confkey[array_position(f.conkey, a.attnum)]
      WHERE f.conrelid = c.oid AND f.contype = 'f' AND f.conparentid = 0
      ORDER BY cardinality(f.conkey), f.conname LIMIT 1)) ORDER BY a.attnum), '[]')
    FROM pg_attribute a WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped),
  (SELECT coalesce(json_agg(attname ORDER BY array_position(k.conkey, attnum)), '[]')
    FROM pg_attribute WHERE attrelid = c.oid AND attnum = ANY (k.conkey))
  FROM pg_class c LEFT JOIN pg_constraint k ON k.conrelid = c.oid AND k.contype = 'p'
  WHERE ${isUserTableSql} AND NOT c.relispartition ORDER BY 1`;

/** The catalogs that `schemasQuery` reads, each with the column that is at least 16384 for a user's object. */
const oidColumnByCatalog = {
  pg_class: 'oid',
  pg_attribute: 'attrelid',
  pg_constraint: 'oid',
  pg_attrdef: 'oid',
  pg_index: 'indexrelid',
  pg_type: 'oid',
  pg_namespace: 'oid',
};

/** Changes whenever the schema does, because an updated catalog row has a new transaction id. It is much faster. */
const versionQuery = `SELECT count(*) || ' ' || coalesce(sum(xmin::text::bigint), 0) FROM (${Object.entries(
  oidColumnByCatalog,
)
  .map(([catalog, column]) => `SELECT xmin FROM ${catalog} WHERE ${column} >= 16384`)
  .join(' UNION ALL ')}) AS catalog_rows`;

interface TableSchema {
  readonly name: string;
  readonly source: string;
  readonly columns: readonly Column[];
  readonly key: readonly string[];
}

/** Reads all tables in one round trip, by assuming that the schema has not changed since the last read. */
export class TableReader {
  #schemas: readonly TableSchema[] = [];
  /** The result of `versionQuery` for those schemas, or null if the next read must check them. */
  #version: string | null = null;
  #preparedConnection: ServerConnection | null = null;

  /**
   * Reads all tables. Returns null if a table was locked or the schema changed, in which case the caller retries.
   * @throws CannotVerify 'too-many-rows'
   */
  async read(connection: ServerConnection, address: ServerAddress): Promise<Table[] | null> {
    if (this.#preparedConnection !== connection) await connection.runInternal(`PREPARE version AS ${versionQuery}`);
    this.#preparedConnection = connection;
    const cachedSchemas = this.#schemas;
    // Lock before taking the snapshot. Otherwise a table truncated after the snapshot would look empty.
    const lock =
      cachedSchemas.length > 0
        ? `LOCK ${cachedSchemas.map(({ source }) => source).join(', ')} IN ACCESS SHARE MODE`
        : '';
    const checksSchemas = this.#version === null;
    const queries = ['EXECUTE version', ...cachedSchemas.map(buildSelect), ...(checksSchemas ? [schemasQuery] : [])];
    const statements = ['BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY', lock, ...queries];
    const { results, failure } = await connection.script(`${statements.join('; ')}; COMMIT`);
    if (failure) {
      await connection.runInternal('ROLLBACK');
      throwUnlessTransient(failure, address);
      this.#schemas = [];
      this.#version = null;
      return null;
    }
    const withoutCommit = results.slice(0, -1);
    const [versionResult, ...contents] = withoutCommit.slice(-queries.length);
    const version = versionResult?.rows[0]?.[0] ?? null;
    if (checksSchemas) {
      this.#schemas = (contents.pop()?.rows ?? []).map(parseTableSchema);
      this.#version = version;
      if (JSON.stringify(this.#schemas) !== JSON.stringify(cachedSchemas)) return null;
    } else if (version !== this.#version) {
      this.#version = null;
      return null;
    }
    return cachedSchemas.map(({ name, columns }, index) => {
      const rows = contents[index]?.rows ?? [];
      if (rows.length > maxRows) throw new CannotVerify({ kind: 'too-many-rows', table: name, limit: maxRows });
      return { name, columns, rows };
    });
  }
}

function parseTableSchema([name, source, columns, key]: Row): TableSchema {
  return { name: name ?? '', source: source ?? '', columns: JSON.parse(columns ?? ''), key: JSON.parse(key ?? '') };
}

function buildSelect({ source, key }: TableSchema): string {
  const order = key.length > 0 ? key.map((name) => `t.${identifier(name)}`).join(', ') : 'ROW(t.*)::text COLLATE "C"';
  return `SELECT t.* FROM ${source} AS t ORDER BY ${order} LIMIT ${maxRows + 1}`;
}
