import { findLockedTable } from '../../../servers/postgres/sql/summary.ts';
import type { Message } from '../../picture/picture.ts';
import { maxUncommittedRows } from '../../trace/session-history.ts';
import type { Request } from '../narration/moment.ts';

/**
 * Infers the rows that a statement locked. The trace has only the query result, so this returns undefined unless the
 * result identifies the rows unambiguously.
 */
export function inferLockedRows(
  { operation: { sql, result }, session, world }: Request,
  database: string,
): Message['locks'] {
  const name = sql && findLockedTable(sql.text);
  if (!name || result?.kind !== 'sql') return undefined;
  const tables = world.databases.get(database);
  const table = tables?.get(`${name.schema}.${name.table}`) ?? tables?.get(name.table);
  const columnIndexes = result.columns.map((column) => table?.info.columns.indexOf(column) ?? -1);
  if (!table || columnIndexes.includes(-1) || result.rows.length === 0) return undefined;
  const returnedRows = new Set(result.rows.map((row) => JSON.stringify(row)));
  const rows = [...table.rows()]
    .map(({ values }) => values)
    .filter((values) => returnedRows.has(JSON.stringify(columnIndexes.map((index) => values[index]))));
  return rows.length === result.rows.length
    ? { session, table: table.info.name, rows: rows.slice(0, maxUncommittedRows) }
    : undefined;
}
