import type { Message } from '../../picture/picture.ts';
import { maxUncommittedRows } from '../../trace/session-history.ts';
import type { Request } from '../narration/moment.ts';

/** A locking SELECT of plain columns from one table. */
const lockingSelect =
  /^\s*SELECT\s+(?:\*|[\w.]+(?:\s*,\s*[\w.]+)*)\s+FROM\s+((?:\w+\.)?(\w+))\s+(?:(?:AS\s+)?\w+\s+)?(?=(?:WHERE|ORDER|LIMIT|FOR)\b)/i;
const lockingClause =
  /\bFOR\s+(?:UPDATE|NO\s+KEY\s+UPDATE|SHARE|KEY\s+SHARE)(?:\s+(?:NOWAIT|SKIP\s+LOCKED))?(?:\s+LIMIT\s+\S+)?[\s;]*$/i;

/**
 * Infers the rows that a statement locked. The trace has only the query result, so this returns undefined unless the
 * result identifies the rows unambiguously.
 */
export function inferLockedRows(
  { operation: { sql, result }, session, world }: Request,
  database: string,
): Message['locks'] {
  if (!sql || result?.kind !== 'sql' || !lockingClause.test(sql.text)) return undefined;
  const [, writtenName = '', bareName = ''] = lockingSelect.exec(sql.text) ?? [];
  const tables = world.databases.get(database);
  const table = tables?.get(writtenName.toLowerCase()) ?? tables?.get(bareName.toLowerCase());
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
