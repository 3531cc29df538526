// The SQL with which both engines describe a statement on their admin connection, in a transaction that is rolled back.
//
// Parsing locks the statement's tables, so it would wait after a session's LOCK TABLE or TRUNCATE. The statement is then
// parsed against empty copies of the tables. They are built from the catalog, which needs no lock on the originals.

import { assertDefined } from '../../../common/base/assert.ts';
import type { Row } from '../../../common/model/sql.ts';
import type { BackendReply } from '../backend-reply.ts';
import type { Description } from '../database.ts';
import type { SchemaMap } from '../schemas/schema-map.ts';
import type { SessionSql, SessionStatement } from '../schemas/session-sql.ts';
import { identifier, literal } from '../sql/quote.ts';
import { schemaOidsSql } from '../table.ts';

export const lockNotAvailable = '55P03';

export interface DescribeScope {
  readonly schemas: SchemaMap;
  /** An unused schema name for the table copies. */
  readonly copySchema: string;
  /** The sessions' role. Parsing a constant can run the scenario's code, such as a domain's CHECK. */
  readonly role: string | null;
}

/** Returns rows if a session holds or awaits a lock that could block parsing. */
export const blockingLocksQuery = `SELECT FROM pg_catalog.pg_lock_status() WHERE locktype = 'relation'
  AND mode IN ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock')`;

/** If any table is locked, selects a CREATE TABLE for each table and view. GROUP BY and ON CONFLICT need the keys. */
export function tableCopiesQuery({ schemas, copySchema }: DescribeScope): string {
  const relations = `pg_class c WHERE relnamespace IN (${schemaOidsSql(schemas.all)})`;
  // Only a view can have a column with the name of a system column.
  const columns = `SELECT format('%I %s', attname, format_type(atttypid, atttypmod)) FROM pg_attribute
    WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped AND attname !~ '^([xc]m(in|ax)|ctid|tableoid)$' ORDER BY attnum`;
  const keys = `SELECT format('CONSTRAINT %I %s (%s)', conname, CASE contype WHEN 'p' THEN 'PRIMARY KEY' ELSE 'UNIQUE' END,
      (SELECT string_agg(quote_ident(attname), ', ') FROM pg_attribute WHERE attrelid = c.oid AND attnum = ANY (conkey)))
    FROM pg_constraint WHERE conrelid = c.oid AND contype IN ('p', 'u')`;
  return `SELECT DISTINCT ON (relname) format('CREATE TABLE %I.%I (%s)', ${literal(copySchema)}, relname,
      array_to_string(ARRAY(${columns}) || ARRAY(${keys}), ', '))
    FROM ${relations} AND relkind IN ('r', 'p', 'v', 'm')
    AND EXISTS (${blockingLocksQuery} AND relation IN (SELECT oid FROM ${relations}))
    ORDER BY relname, array_position(ARRAY[${schemaOidsSql([...schemas.visible, schemas.home])}]::oid[], relnamespace)`;
}

/** `copies` are the rows of {@link tableCopiesQuery}, or none if the tables are not locked. */
export function beginDescribeSql(
  { copySchema, schemas, role }: DescribeScope,
  copies: readonly Row[],
  { widePath }: SessionStatement,
): string {
  const schema = identifier(copySchema);
  const statements = ['BEGIN'];
  if (copies.length > 0) {
    statements.push(`CREATE SCHEMA ${schema}`, `GRANT USAGE ON SCHEMA ${schema} TO PUBLIC`);
    statements.push(...copies.map(([statement]) => assertDefined(statement, 'table copy')));
  }
  statements.push('SET TRANSACTION READ ONLY', `SET LOCAL search_path = ${schema}, ${widePath ?? schemas.searchPath}`);
  if (role !== null) statements.push(`SET LOCAL SESSION AUTHORIZATION ${identifier(role)}`);
  return statements.join('; ');
}

/** Selects the OID, the SQL name, the plain name and the real schema of each type in a reply. */
export function typeNamesQuery({ results }: BackendReply): string {
  const oids = results.flatMap(({ types, parameterTypes = [] }) => [...types, ...parameterTypes]);
  return `SELECT oid, CASE WHEN typnamespace = 'pg_catalog'::regnamespace THEN format_type(oid, -1) ELSE quote_ident(typname) END,
      typname, (SELECT nspname FROM pg_catalog.pg_namespace n WHERE n.oid = typnamespace)
    FROM pg_catalog.pg_type WHERE typtype <> 'p' AND oid = ANY ('{${oids.join(',')}}')`;
}

export function toDescription(
  { failure, results }: BackendReply,
  typeNames: readonly Row[],
  statement: string,
  sql: SessionSql,
): Description {
  if (failure?.code === lockNotAvailable) return { kind: 'locked' };
  if (failure) return { kind: 'error', failure: sql.restoreFailure(statement, failure) };
  const { own } = sql.scope;
  const { columns, types, parameterTypes = [] } = assertDefined(results[0], 'description');
  const findName = (type: number | undefined) => {
    const [, sqlName, name, schema] = typeNames.find(([oid]) => Number(oid) === type) ?? [];
    // No value can be cast to a pseudo-type, such as `record`.
    if (!sqlName || !name || !schema) return 'text';
    const mayBeMissed = !own.visible.includes(schema) || (own.realNames.size > 1 && own.schemasWith(name).size > 1);
    const needsSchema = own.all.includes(schema) && mayBeMissed;
    return needsSchema ? `${identifier(own.writtenName(schema))}.${sqlName}` : sqlName;
  };
  return {
    kind: 'done',
    parameterTypes: parameterTypes.map(findName),
    columns: columns.map((name, index) => ({ name, type: findName(types[index]) })),
  };
}
