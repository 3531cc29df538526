import type { Row, SqlValue, TableInfo } from '../../../common/model/sql.ts';
import type { ExpectedRow } from '../../scenario/expectation.ts';
import { canonicalValue, columnType } from '../../trace/values/value-type.ts';

/** Gives the equal values of each column one spelling, that of the table, so that the rows can be compared as text. */
export function normalizeValues(
  expected: readonly ExpectedRow[],
  found: readonly Row[],
  info: TableInfo,
): [expected: ExpectedRow[], found: Row[]] {
  const spellings = new Map<string, string>();
  const normalize = (column: string, value: SqlValue) => {
    if (value === null) return null;
    const key = JSON.stringify([column, canonicalValue(columnType(info, column), value)]);
    if (!spellings.has(key)) spellings.set(key, value);
    return spellings.get(key) ?? value;
  };
  const normalizeRow = (row: Row) => row.map((value, index) => normalize(info.columns[index] ?? '', value));
  const foundRows = found.map(normalizeRow);
  const expectedRows = expected.map((row) =>
    Array.isArray(row)
      ? normalizeRow(row)
      : Object.fromEntries(Object.entries(row).map(([column, value]) => [column, normalize(column, value)])),
  );
  return [expectedRows, foundRows];
}
