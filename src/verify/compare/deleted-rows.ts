import type { State, Table } from '../model/state.js';
import type { Entry, Row } from './entries.js';

/**
 * Returns the last version of each row that is gone from the table. A row that was deleted and inserted again with the
 * same primary key, which is how some job queues retry, is not gone.
 */
export function findDeletedRows({ deleted }: State, { name, columns, rows }: Table): Row[] {
  const versions = deleted.flatMap(({ table, row }) => (table === name ? [row] : []));
  if (versions.length === 0 || !columns.some(({ isKey }) => isKey)) return versions;
  const primaryKey = (row: Row) => JSON.stringify(row.filter((_, index) => columns[index]?.isKey));
  const latest = new Map(versions.map((row) => [primaryKey(row), row]));
  for (const row of rows) latest.delete(primaryKey(row));
  return [...latest.values()];
}

/** Returns a predicate for the rows that the service deleted, and that the state does not hold. */
export function deletedRowFilter({ deleted, tables }: State): (entry: Entry) => boolean {
  const serialize = (table: string | undefined, row: Row) => JSON.stringify([table, row]);
  const deletedRowKeys = new Set(deleted.map(({ table, row }) => serialize(table, row)));
  for (const { name, rows } of tables.filter(({ name }) => deleted.some(({ table }) => table === name)))
    for (const row of rows) deletedRowKeys.delete(serialize(name, row));
  return ({ table, item }) => {
    const row = item.map(([, value]) => value);
    return deletedRowKeys.has(serialize(table?.name, row));
  };
}
