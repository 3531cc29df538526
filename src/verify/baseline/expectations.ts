// Checks the `expect` items of a service file.

import { assertDefined } from '../../common/base/assert.ts';
import type { DatabaseGroup } from '../database/database-group.ts';
import { routeFor } from '../harness/stub-routes.ts';
import type { QueryResult, UnmetExpectation } from '../model/expectations.ts';
import type { State } from '../model/state.ts';
import type { ExpectedRow, QueryExpectation, Service } from '../service-file/service.ts';

export async function checkExpectations(
  { expect = [] }: Service,
  { records, calls }: State,
  databases: DatabaseGroup | null,
): Promise<UnmetExpectation[]> {
  const unmet: UnmetExpectation[] = [];
  for (const [index, expectation] of expect.entries()) {
    if (expectation.kind === 'events') {
      const count = records.filter(({ topic }) => topic === expectation.topic).length;
      if (count !== expectation.count) unmet.push({ index, kind: 'events', count });
    } else if (expectation.kind === 'calls') {
      const { stub, route } = expectation;
      const count = calls.filter((call) => call.stub === stub && (!route || routeFor([route], call))).length;
      if (count !== expectation.count) unmet.push({ index, kind: 'calls', count });
    } else {
      const problem = compareResult(
        index,
        expectation,
        await assertDefined(databases, 'database').query(expectation.database, expectation.sql),
      );
      if (problem) unmet.push(problem);
    }
  }
  return unmet;
}

function compareResult(index: number, expected: QueryExpectation, result: QueryResult): UnmetExpectation | null {
  if (result.kind !== 'rows') return { index, ...result };
  const { columns } = result;
  const rows = expected.rows ?? [];
  const unknownColumn = rows.flat().find(({ column }) => column !== undefined && !columns.includes(column))?.column;
  if (unknownColumn !== undefined) return { index, kind: 'unknown-column', column: unknownColumn, columns };
  const rowOfWrongLength = rows.find((row) => row[0]?.column === undefined && row.length !== columns.length);
  if (rowOfWrongLength) return { index, kind: 'column-count', count: rowOfWrongLength.length, columns };
  const isDifferentRow = (row: ExpectedRow, rowIndex: number) =>
    row.some(({ column, value }, cellIndex) => {
      const columnIndex = column === undefined ? cellIndex : columns.indexOf(column);
      return value !== result.rows[rowIndex]?.[columnIndex];
    });
  const differingIndex = rows.findIndex(isDifferentRow);
  if (differingIndex < 0 && result.count === expected.count) return null;
  return { index, ...result, firstDifference: differingIndex < 0 ? rows.length : differingIndex };
}
