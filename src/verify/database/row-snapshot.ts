// Saves and restores the rows of all tables while the service is running. Sequences are not reset.

import type { ServerConnection } from '../../servers/postgres/server/connection.ts';
import { isUserTableSql, quotedNameSql } from './user-tables.ts';

/** For each ordinary table or partition: its name, its writable columns, and its rows as an array literal. */
export type RowSnapshot = readonly { readonly table: string; readonly columns: string; readonly rows: string }[];

const tablesQuery = `SELECT ${quotedNameSql}, (SELECT coalesce(string_agg(quote_ident(attname), ', ' ORDER BY attnum), '')
    FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = '')
  FROM pg_class c WHERE ${isUserTableSql} AND c.relkind = 'r' ORDER BY c.oid`;

/** Takes a snapshot of all rows. Returns null if a table was locked. */
export async function snapshotRows(connection: ServerConnection): Promise<RowSnapshot | null> {
  const tables = (await connection.runInternal(tablesQuery)).rows;
  const selects = tables.map(([table]) => `SELECT ARRAY(SELECT (t.*)::${table} FROM ONLY ${table} t)::text`);
  const { results, failure } = await connection.script(
    ['BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY', ...selects, 'COMMIT'].join('; '),
  );
  if (failure) return connection.runInternal('ROLLBACK').then(() => null);
  const [, ...selectResults] = results;
  const firstValue = (index: number) => selectResults[index]?.rows[0]?.[0];
  return tables.map(([table, columns], index) => ({
    table: table ?? '',
    columns: columns ?? '',
    rows: firstValue(index) ?? '{}',
  }));
}

/**
 * Restores the rows in one transaction, with the service's triggers and foreign key checks disabled. Returns false if a
 * row was locked, the schema changed, or the user is not allowed to disable triggers.
 */
export async function restoreRows(connection: ServerConnection, snapshot: RowSnapshot): Promise<boolean> {
  const current = await snapshotRows(connection);
  const schemaKey = (tables: RowSnapshot) => JSON.stringify(tables.map(({ table, columns }) => [table, columns]));
  if (!current || schemaKey(current) !== schemaKey(snapshot)) return false;
  let { failure } = await connection.script('BEGIN; SET LOCAL session_replication_role = replica');
  for (const { table, columns, rows } of snapshot.filter((table, index) => table.rows !== current[index]?.rows)) {
    const insert = `INSERT INTO ${table} (${columns}) OVERRIDING SYSTEM VALUE SELECT ${columns} FROM unnest($1::${table}[])`;
    failure ??= (await connection.script(`DELETE FROM ONLY ${table}`)).failure;
    failure ??= (await connection.statement(insert, [rows])).failure;
  }
  const { failure: endFailure } = await connection.script(failure ? 'ROLLBACK' : 'COMMIT');
  return !failure && !endFailure;
}
