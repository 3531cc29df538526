// Tells final states apart whose tables have the same sizes, but different rows.

import type { Row } from '../../../common/model/sql.ts';
import { excerpt } from '../../../common/text/excerpt.ts';
import type { Run } from '../../engine/run.ts';
import type { Formatter } from '../formatter.ts';
import { namedTables } from './tables.ts';

const maxRowLength = 32;

/** For each run, the rows that some other run lacks, such as `accounts (ann, 90)`. */
export function listDifferingRows(runs: readonly Run[], format: Formatter): string[][] {
  const tablesByRun = runs.map(({ world }) => namedTables(world, null));
  return tablesByRun.map((tables) =>
    tables.flatMap(({ name, table }) => {
      const versions = tablesByRun
        .flat()
        .filter((other) => other.name === name && other.table.info.columns.join() === table.info.columns.join())
        .map((other) => [...other.table.rows()].map(({ values }) => values));
      const keySets = versions.map((rows) => new Set(rows.map((row) => JSON.stringify(row))));
      const shownColumns = pickColumns(table.info.columns, versions);
      return [...table.rows()]
        .filter(({ values }) => keySets.some((keys) => !keys.has(JSON.stringify(values))))
        .map(({ values }) => shownColumns.map((index) => format.inlineValue(values[index] ?? null)).join(', '))
        .map((text) => `${name} (${excerpt(text, maxRowLength, { furtherCharacters: () => '…' })})`);
    }),
  );
}

/** The first column, which usually identifies a row, and those that differ next to it. */
function pickColumns(columns: readonly string[], versions: readonly (readonly Row[])[]): number[] {
  const describe = (rows: readonly Row[], index: number) =>
    rows
      .map((row) => JSON.stringify([row[0], row[index]]))
      .sort()
      .join();
  const differs = (index: number) => new Set(versions.map((rows) => describe(rows, index))).size > 1;
  return [...columns.keys()].filter((index) => index === 0 || differs(index));
}
