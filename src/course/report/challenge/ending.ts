// The result of a challenge run: the final tables and a one-sentence summary of the impact.

import { limits } from '../../../common/base/limits.ts';
import { padEnd, widthOf } from '../../../common/text/layout.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { describeImpact } from '../../../explore/cause/impact.ts';
import type { Run } from '../../../simulator/engine/run.ts';
import type { Formatter } from '../../../simulator/report/formatter.ts';
import { type NamedTable, namedTables } from '../../../simulator/report/run-report/tables.ts';
import { challengeWordings } from '../../messages/challenge-wordings.ts';

/** Renders the final tables, next to each other if they fit, to leave more room for the timeline. */
export function finalTableLines({ world }: Run, format: Formatter): string[] {
  const tables = namedTables(world, null);
  // A band is a horizontal group of tables.
  const bands: string[][] = [];
  for (const lines of tables.filter(({ table }) => table.size > 0).map((table) => tableLines(table, format))) {
    const lastBand = bands.at(-1) ?? [];
    const width = Math.max(0, ...lastBand.map(widthOf));
    const height = Math.max(lastBand.length, lines.length);
    const sideBySide = Array.from(
      { length: height },
      (_, index) => padEnd(lastBand[index] ?? '', width) + (lines[index] ?? ''),
    );
    const fitsBeside = width > 0 && sideBySide.every((line) => widthOf(line) <= format.columns);
    if (fitsBeside) bands[bands.length - 1] = sideBySide;
    else bands.push(lines);
  }
  const emptyTableNames = tables.flatMap(({ name, table }) => (table.size === 0 ? name : [])).join(', ');
  return [
    ...bands.flatMap((lines) =>
      lines.map((line, index) => (index === 0 ? format.paint.heading(line.trimEnd()) : line.trimEnd())),
    ),
    ...(emptyTableNames ? format.item(challengeWordings[format.language].narration.empty(emptyTableNames)) : []),
  ];
}

function tableLines({ name, table }: NamedTable, format: Formatter): string[] {
  const rows = [...table.rows()]
    .slice(0, limits.report.rows)
    .map(({ values }) => values.map((value) => format.value(value)));
  const omitted = table.size - rows.length;
  return [
    ...format.item(name),
    ...format.table([table.info.columns.map(escapeControlChars), ...rows].map((cells) => ({ cells }))),
    ...(omitted > 0 ? format.item(format.wording.furtherItems(omitted), 5) : []),
  ];
}

/** Describes what happened in a run that missed the goal. `baseline` is the run without faults. */
export function describeMissedGoal(run: Run, baseline: Run, format: Formatter): string {
  const { otherViolation, otherTableDiffers, repeatedRow, sameTables } = challengeWordings[format.language].moves;
  const impact = describeImpact({ ...run, trace: [] }, format);
  if (impact) return otherViolation(impact);
  const contentOf = ({ table }: NamedTable) =>
    String([...table.rows()].map(({ values }) => JSON.stringify(values)).sort());
  const baselineTables = namedTables(baseline.world, null);
  for (const table of namedTables(run.world, null)) {
    const faultFreeTable = baselineTables.find(({ name }) => name === table.name);
    if (!faultFreeTable || contentOf(faultFreeTable) === contentOf(table)) continue;
    const duplicate = findDuplicateRow(table);
    if (duplicate && !findDuplicateRow(faultFreeTable))
      return repeatedRow(table.name, duplicate.map((value) => format.inlineValue(value)).join(', '));
    return otherTableDiffers(table.name, table.table.size, faultFreeTable.table.size);
  }
  return sameTables;
}

function findDuplicateRow({ table }: NamedTable) {
  const seen = new Set<string>();
  for (const { values } of table.rows()) {
    const key = JSON.stringify(values);
    if (seen.has(key)) return values;
    seen.add(key);
  }
  return null;
}
