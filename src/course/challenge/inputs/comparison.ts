// Compares the tables and external calls at the end of a run with those of the author's solution.

import type { SqlValue } from '../../../common/model/sql.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { quoteBlank } from '../../../common/text/visible.ts';
import type { ComparedRows, ComparedTable, Comparison } from '../../../simulator/scenario/challenge-inputs.ts';
import { columnType, isSameValue } from '../../../simulator/trace/values/value-type.ts';
import type { WorldState } from '../../../simulator/trace/world-state.ts';
import { SchemaMismatchError } from '../code-errors.ts';
import { challengeTexts, joinSentences } from '../texts.ts';
import { inputTexts } from './texts.ts';

type Values = readonly SqlValue[];

interface ReadRow {
  readonly values: Values;
  /** False for a row that counts as absent, and for a call of another kind. */
  readonly isCompared: boolean;
}

/** @throws SchemaMismatchError */
function findTable({ database, table, columns }: ComparedTable, world: WorldState) {
  const rows = world.databases.get(database)?.get(table);
  if (!rows) throw new SchemaMismatchError(challengeTexts.noTable(database, table));
  const missing = columns.find((column) => !rows.info.columns.includes(column));
  if (missing) throw new SchemaMismatchError(inputTexts.noColumn(`${database}.${table}`, missing));
  return rows;
}

function readRows(comparison: Comparison, world: WorldState): ReadRow[] {
  if ('effect' in comparison)
    return world.ledger.map(({ effect, event }) => ({
      values: [effect, event],
      isCompared: effect === comparison.effect,
    }));
  const table = findTable(comparison, world);
  const { columns, absentIfNull } = comparison;
  return [...table.rows()].map((row) => {
    const read = (column: string) => row.values[table.info.columns.indexOf(column)] ?? null;
    return { values: columns.map(read), isCompared: absentIfNull === null || read(absentIfNull) !== null };
  });
}

/** @throws SchemaMismatchError */
export function readComparedRows(comparisons: readonly Comparison[], world: WorldState): ComparedRows {
  return comparisons.map((comparison) =>
    readRows(comparison, world).flatMap(({ values, isCompared }) => (isCompared ? [values] : [])),
  );
}

export interface Difference {
  /** The `end` of a scenario that expects the run's own result, with this difference corrected. */
  readonly end: object;
  readonly what: LocalText;
}

/** Returns the first difference, or null if the results are equal. @throws SchemaMismatchError */
export function findDifference(
  comparisons: readonly Comparison[],
  expected: ComparedRows,
  world: WorldState,
): Difference | null {
  for (const [index, comparison] of comparisons.entries()) {
    const match = matchRows(comparison, expected[index] ?? [], world);
    if (match.missing.length === 0 && match.unexpected.length === 0) continue;
    return 'effect' in comparison ? describeCalls(comparison.effect, match) : describeRows(comparison, match);
  }
  return null;
}

interface RowMatch {
  /** The rows that are expected, or not compared. */
  readonly kept: readonly ReadRow[];
  readonly unexpected: readonly Values[];
  readonly missing: readonly Values[];
}

function matchRows(comparison: Comparison, expected: readonly Values[], world: WorldState): RowMatch {
  const types =
    'effect' in comparison ? [] : comparison.columns.map((name) => columnType(findTable(comparison, world).info, name));
  const isSame = (one: Values, other: Values) =>
    one.every((value, at) => isSameValue(types[at] ?? 'text', value, other[at]));
  const kept: ReadRow[] = [];
  const unexpected: Values[] = [];
  const missing = [...expected];
  for (const row of readRows(comparison, world)) {
    const index = row.isCompared ? missing.findIndex((values) => isSame(values, row.values)) : -1;
    if (index >= 0) missing.splice(index, 1);
    if (index >= 0 || !row.isCompared) kept.push(row);
    else unexpected.push(row.values);
  }
  return { kept, unexpected, missing };
}

function describeCalls(effect: string, { kept, unexpected, missing }: RowMatch): Difference {
  const what = missing[0]
    ? inputTexts.missingCall(effect, missing[0][1] ?? '-')
    : inputTexts.unexpectedCall(effect, unexpected[0]?.[1] ?? '-');
  return { end: { ledger: [...kept.map(({ values }) => values), ...missing] }, what };
}

function describeRows({ database, table, columns, absentIfNull }: ComparedTable, match: RowMatch): Difference {
  const { kept, unexpected, missing } = match;
  const name = `${database}.${table}`;
  const isReplaced = ({ values, isCompared }: ReadRow) =>
    !isCompared &&
    missing.some((row) => columns.every((column, at) => column === absentIfNull || row[at] === values[at]));
  const rows = [...kept.filter((row) => !isReplaced(row)).map(({ values }) => values), ...missing];
  const toMapping = (row: Values) => Object.fromEntries(columns.map((column, at) => [column, row[at]]));
  const format = (row: Values) =>
    `{${columns.map((column, at) => `${column}: ${quoteBlank(row[at] ?? 'NULL')}`).join(', ')}}`;
  const sentences = [
    ...missing.slice(0, 1).map((row) => inputTexts.missingRow(name, format(row))),
    ...unexpected.slice(0, 1).map((row) => inputTexts.unexpectedRow(name, format(row))),
  ];
  return { end: { tables: { [name]: rows.map(toMapping) } }, what: joinSentences(...sentences) };
}
