import type { State, Table } from './state.ts';

/**
 * Adapts the state before the first input to the migrations that ran later, because a timeline takes its column names
 * from it. Added columns are included. If columns have moved, they are left out, so that no value gets a wrong name.
 */
export function withMigratedColumns(start: State, latestTables: readonly Table[]): State {
  const tables = start.tables.map((table) => {
    const latest = latestTables.find(({ name }) => name === table.name)?.columns ?? table.columns;
    const movedIndex = table.columns.findIndex(({ name }, index) => name !== latest[index]?.name);
    if (movedIndex < 0 && latest.length === table.columns.length) return table;
    const columns = movedIndex < 0 ? latest : latest.slice(0, movedIndex);
    return { ...table, columns, rows: table.rows.map((row) => columns.map((_, index) => row[index] ?? null)) };
  });
  return { ...start, tables };
}
