import type { Row, SqlValue } from '../../model/sql.js';
import type { ExpectedRecord, ExpectedRow } from '../../scenario/expectation.js';

/** What was expected and what was found, line by line, printed so that equal things are equal texts. */
export type ComparisonLines = [expected: string[], found: string[]];

/**
 * Rows as a scenario writes them. A table has no order, so that `any-order` sorts them; a result has one. Where an
 * expected row names columns, only those of the row that it meets are compared.
 */
export function printRows(
  expected: readonly ExpectedRow[],
  columns: readonly string[],
  found: readonly Row[],
  order: 'any-order' | 'in-order',
): ComparisonLines {
  const expectedLines = expected.map((row) => printAs(row, row, columns));
  const printFound = (number: number, pattern: number | undefined) =>
    printAs(found[number] ?? [], expected[pattern ?? -1] ?? expected.at(-1) ?? [], columns);
  if (order === 'in-order') return [expectedLines, found.map((_, index) => printFound(index, index))];
  const sameColumns = new Set(expected.map((row) => JSON.stringify(namedColumns(row)))).size < 2;
  const matches = sameColumns ? [] : matchRows(expectedLines, found.length, printFound);
  return [expectedLines.sort(), found.map((_, index) => printFound(index, matches[index])).sort()];
}

/**
 * For each of `count` found rows the expected one that it meets, so that as many as possible meet one; the others stand
 * beside what is left over, in order.
 */
function matchRows(
  expectedLines: readonly string[],
  count: number,
  printFound: (found: number, pattern: number) => string,
): readonly (number | undefined)[] {
  const matches: (number | undefined)[] = new Array(count).fill(undefined);
  const tryMatch = (pattern: number, visited: Set<number>): boolean => {
    for (let found = 0; found < count; found++) {
      if (visited.has(found) || printFound(found, pattern) !== expectedLines[pattern]) continue;
      visited.add(found);
      const previous = matches[found];
      if (previous !== undefined && !tryMatch(previous, visited)) continue;
      matches[found] = pattern;
      return true;
    }
    return false;
  };
  const unmatched = expectedLines.flatMap((_, pattern) => (tryMatch(pattern, new Set()) ? [] : [pattern]));
  return matches.map((pattern) => pattern ?? unmatched.shift());
}

function printAs(row: ExpectedRow, pattern: ExpectedRow, columns: readonly string[]): string {
  if (isList(pattern)) return JSON.stringify(row);
  const value = (name: string) => (isList(row) ? row[columns.indexOf(name)] : row[name]);
  return printNamed(namedColumns(pattern).map((name) => [name, value(name)]));
}

/** The columns that an expected row names, in the order of the alphabet; none where it gives all values in order. */
function namedColumns(row: ExpectedRow): string[] {
  return isList(row) ? [] : Object.keys(row).sort();
}

/** Records by what is expected of each; further ones by everything that is expected of any, which tells them apart. */
export function printRecords(
  expected: readonly ExpectedRecord[],
  found: readonly Required<ExpectedRecord>[],
): ComparisonLines {
  const parts = [...new Set(expected.flatMap((record) => Object.keys(record)))];
  const extraParts = parts.length > 0 ? parts : ['event'];
  return [
    expected.map((record) => printRecord(record, Object.keys(record))),
    found.map((record, index) => printRecord(record, expected[index] ? Object.keys(expected[index]) : extraParts)),
  ];
}

/** Names in the order of the alphabet; `-` where there are none. */
export function printNames(names: readonly string[]): string[] {
  return names.length === 0 ? ['-'] : [...names].sort();
}

function printRecord(record: ExpectedRecord, parts: readonly string[]): string {
  const [only] = parts;
  if (parts.length === 1 && only === 'event') return record.event ?? '~';
  return printNamed(parts.map((part) => [part, record[part as keyof ExpectedRecord]]));
}

function printNamed(values: readonly (readonly [name: string, value: SqlValue | undefined])[]): string {
  const parts = values.map(([name, value]) => `${name}: ${value === undefined ? '-' : JSON.stringify(value)}`);
  return `{${parts.join(', ')}}`;
}

function isList(row: ExpectedRow): row is readonly SqlValue[] {
  return Array.isArray(row);
}
