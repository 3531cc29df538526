import { isoInstant } from '../../../common/base/time.ts';
import type { Row, SqlValue } from '../../../common/model/sql.ts';
import type { ExpectedRecord, ExpectedRow } from '../../scenario/expectation.ts';
import type { RecordRef } from '../../trace/event.ts';
import type { StoredRecord } from '../../trace/partition-state.ts';

/** Expected and actual values, printed so that equal values give equal lines. */
export type ComparisonLines = [expected: string[], found: string[]];

/**
 * Prints rows in the scenario's notation. Use `any-order` for a table and `in-order` for a query result. If an expected
 * row names columns, only these are compared.
 */
export function printRows(
  expected: readonly ExpectedRow[],
  columns: readonly string[],
  found: readonly Row[],
  order: 'any-order' | 'in-order',
): ComparisonLines {
  const expectedLines = expected.map((row) => printRowLike(row, row, columns));
  const printFound = (foundIndex: number, expectedIndex: number | undefined) => {
    const matchingRow = expectedIndex === undefined ? undefined : expected[expectedIndex];
    // A surplus row shows the same columns as the last expected row.
    const pattern = matchingRow ?? expected.at(-1) ?? [];
    return printRowLike(found[foundIndex] ?? [], pattern, columns);
  };
  if (order === 'in-order') return [expectedLines, found.map((_, index) => printFound(index, index))];
  const columnSets = new Set(expected.map((row) => JSON.stringify(namedColumns(row))));
  const matches = columnSets.size > 1 ? matchRows(expectedLines, found.length, printFound) : [];
  return [expectedLines.sort(), found.map((_, index) => printFound(index, matches[index])).sort()];
}

/**
 * Returns, for each of the `count` actual rows, the index of its expected row. This is a maximum bipartite matching by
 * augmenting paths. Rows without a match are paired with the remaining expected rows in order.
 */
function matchRows(
  expectedLines: readonly string[],
  count: number,
  printFound: (foundIndex: number, expectedIndex: number) => string,
): readonly (number | undefined)[] {
  const matches: (number | undefined)[] = new Array(count).fill(undefined);
  const tryMatch = (expectedIndex: number, visited: Set<number>): boolean => {
    for (let foundIndex = 0; foundIndex < count; foundIndex++) {
      if (visited.has(foundIndex) || printFound(foundIndex, expectedIndex) !== expectedLines[expectedIndex]) continue;
      visited.add(foundIndex);
      const previous = matches[foundIndex];
      if (previous !== undefined && !tryMatch(previous, visited)) continue;
      matches[foundIndex] = expectedIndex;
      return true;
    }
    return false;
  };
  const unmatched: number[] = [];
  for (const expectedIndex of expectedLines.keys()) {
    if (!tryMatch(expectedIndex, new Set())) unmatched.push(expectedIndex);
  }
  return matches.map((expectedIndex) => expectedIndex ?? unmatched.shift());
}

/** Prints `row` in the notation of `pattern`: as a list, or with only the columns that `pattern` names. */
function printRowLike(row: ExpectedRow, pattern: ExpectedRow, columns: readonly string[]): string {
  if (isList(pattern)) return JSON.stringify(row);
  const value = (name: string) => (isList(row) ? row[columns.indexOf(name)] : row[name]);
  return printNamed(namedColumns(pattern).map((name) => [name, value(name)]));
}

/** Returns the row's column names, sorted. A row written as a list has none. */
function namedColumns(row: ExpectedRow): string[] {
  return isList(row) ? [] : Object.keys(row).sort();
}

/**
 * Returns the record fields that a scenario can assert on. `stored` is undefined if the record is no longer in the log.
 */
export function recordFields(
  { topic, partition, offset, event }: RecordRef,
  stored?: StoredRecord,
): Required<ExpectedRecord> {
  const record = stored?.record;
  return {
    topic,
    partition: String(partition),
    offset: String(offset),
    event,
    key: record?.key ?? null,
    value: record?.value ?? null,
    timestamp: record ? isoInstant(record.timestamp) : '-',
    marker: null,
    transaction: stored?.transaction?.state ?? 'none',
  };
}

/** Prints only the fields that each expected record names. Extra records show the fields of all expected ones. */
export function printRecords(expected: readonly ExpectedRecord[], found: readonly ExpectedRecord[]): ComparisonLines {
  const fields = [...new Set(expected.flatMap((record) => Object.keys(record)))];
  const extraFields = fields.length > 0 ? fields : ['event'];
  return [
    expected.map((record) => printRecord(record, Object.keys(record))),
    found.map((record, index) => printLogEntry(record, expected[index] ? Object.keys(expected[index]) : extraFields)),
  ];
}

/** Prints an actual log entry so that a transaction marker is never mistaken for a record without an event id. */
function printLogEntry(found: ExpectedRecord, fields: readonly string[]): string {
  const expectsMarker = fields.includes('marker');
  const isMarker = Boolean(found.marker);
  if (expectsMarker === isMarker) return printRecord(found, fields);
  return printRecord(found, isMarker ? ['offset', 'marker'] : ['offset', 'event']);
}

export function printNames(names: readonly string[]): string[] {
  return names.length === 0 ? ['-'] : [...names].sort();
}

function printRecord(record: ExpectedRecord, fields: readonly string[]): string {
  if (fields.length === 1 && fields[0] === 'event') return record.event ?? '~';
  return printNamed(fields.map((field) => [field, record[field as keyof ExpectedRecord]]));
}

function printNamed(values: readonly (readonly [name: string, value: SqlValue | undefined])[]): string {
  const fields = values.map(([name, value]) => `${name}: ${value === undefined ? '-' : JSON.stringify(value)}`);
  return `{${fields.join(', ')}}`;
}

function isList(row: ExpectedRow): row is readonly SqlValue[] {
  return Array.isArray(row);
}
