// What each input of the baseline did, taken from the states before and after it.

import type { LogRecord } from '../../common/model/record.ts';
import type { Row, RowChange } from '../../common/model/sql.ts';
import type { Roles } from '../compare/roles/roles.ts';
import type { InputEffects } from '../model/input-effects.ts';
import type { Call, State, Table } from '../model/state.ts';

export interface NetRowChange {
  readonly table: Table;
  readonly before: Row | null;
  readonly after: Row | null;
}

export interface InputChanges {
  readonly rows: readonly NetRowChange[];
  readonly records: readonly LogRecord[];
  readonly calls: readonly Call[];
  /** The table of each row that the input committed, in commit order. */
  readonly writeOrder: readonly string[];
}

interface InputCheckpoint {
  readonly state: State;
  readonly sideEffects?: readonly { readonly rows: readonly RowChange[] }[];
}

/** The first checkpoint precedes the first input. Tables with only background or library data are left out. */
export function findInputChanges(checkpoints: readonly InputCheckpoint[], roles: Roles): InputChanges[] {
  const skippedTables = roles.tablesWithRole('background', 'tooling');
  return checkpoints.slice(1).map(({ state, sideEffects = [] }, index) => {
    const previous = checkpoints[index]?.state ?? state;
    return {
      rows: state.tables
        .filter(({ name }) => !skippedTables.includes(name))
        .flatMap((table) => diffRows(table, previous.tables.find(({ name }) => name === table.name)?.rows ?? [])),
      records: state.records.slice(previous.records.length),
      calls: state.calls.slice(previous.calls.length),
      writeOrder: sideEffects.flatMap(({ rows }) => rows.map(({ table }) => table)),
    };
  });
}

export const primaryKeyText = ({ columns }: Table, row: Row): string =>
  JSON.stringify(row.filter((_, index) => columns[index]?.isKey));

/** In a table without a primary key, a removed row and an added row count as one update. */
function diffRows(table: Table, oldRows: readonly Row[]): NetRowChange[] {
  if (table.rows === oldRows) return [];
  const unmatchedOldRows = Map.groupBy(oldRows, (row) => JSON.stringify(row));
  const added: Row[] = [];
  for (const row of table.rows) {
    const equalOldRow = unmatchedOldRows.get(JSON.stringify(row))?.pop();
    if (!equalOldRow) added.push(row);
  }
  const removed = Map.groupBy([...unmatchedOldRows.values()].flat(), (row) => primaryKeyText(table, row));
  const insertsAndUpdates = added.map((after) => ({
    table,
    before: removed.get(primaryKeyText(table, after))?.pop() ?? null,
    after,
  }));
  return [...insertsAndUpdates, ...[...removed.values()].flat().map((before) => ({ table, before, after: null }))];
}

/** Lists business tables first. */
export function countEffects({ rows, records, calls }: InputChanges, roles: Roles): InputEffects {
  const rank = roles.createTableRanking();
  const changeKind = ({ before, after }: NetRowChange) => {
    if (before) return after ? 'update' : 'delete';
    return 'insert';
  };
  const byTable = Map.groupBy(
    rows.toSorted((one, other) => rank(one.table.name) - rank(other.table.name)),
    ({ table }) => table.name,
  );
  return {
    rows: [...byTable].flatMap(([table, tableRows]) =>
      [...Map.groupBy(tableRows, changeKind)].map(([change, { length }]) => ({ table, change, count: length })),
    ),
    events: [...Map.groupBy(records, ({ topic }) => topic)].map(([topic, { length }]) => ({ topic, count: length })),
    calls: [...Map.groupBy(calls, ({ stub }) => stub)].map(([stub, { length }]) => ({ stub, count: length })),
  };
}
