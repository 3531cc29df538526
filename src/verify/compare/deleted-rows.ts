import type { State, Table } from '../model/state.ts';
import type { Entry, Row } from './entries.ts';
import type { Mismatch } from './mismatches.ts';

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

/**
 * Returns the extra rows among `mismatches` that only result from a missing DELETE. `listChanges` compares the
 * expected and the found state with the state before the input.
 */
export function findUndeletedRows(
  mismatches: readonly Mismatch[],
  listChanges: () => [expected: readonly Mismatch[], found: readonly Mismatch[]],
): Set<Mismatch> {
  const rowsByTable = (changes: readonly Mismatch[], wanted: Mismatch['kind']) =>
    Map.groupBy(
      changes.filter(({ kind, fact }) => kind === wanted && fact.entry.table !== null),
      ({ fact }) => fact.entry.sink.name,
    );
  const extraRows = rowsByTable(mismatches, 'extra');
  if (extraRows.size === 0) return new Set();
  const [expectedChanges, foundChanges] = listChanges();
  const expectedDeletes = rowsByTable(expectedChanges, 'missing');
  const foundDeletes = rowsByTable(foundChanges, 'missing');
  const serialize = ({ fact }: Mismatch) => JSON.stringify(fact.entry.item);
  return new Set(
    [...extraRows].flatMap(([table, rows]) => {
      const missingDeletes = (expectedDeletes.get(table)?.length ?? 0) - (foundDeletes.get(table)?.length ?? 0);
      const writes = foundChanges.filter(({ kind, fact }) => kind !== 'missing' && fact.entry.table?.name === table);
      const newRows = new Set(writes.map(serialize));
      // Of two equal rows, each comparison may take another one for the new one.
      const mayBeNew = (row: Mismatch) =>
        newRows.has(serialize(row)) || (newRows.size > 0 && row.kind === 'extra' && row.isCopy);
      return rows.filter((row) => !mayBeNew(row)).slice(0, Math.max(0, missingDeletes));
    }),
  );
}
