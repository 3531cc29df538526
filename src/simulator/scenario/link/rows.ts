import type { Span } from '../../../common/model/diagnostic.ts';
import { type Located, type Reader, spanFrom } from '../../../common/yaml/reader.ts';
import type { DefinedColumn } from '../../../servers/postgres/sql/defined-columns.ts';
import { findDefinedTables } from '../../../servers/postgres/sql/defined-tables.ts';
import { createWordFilter, indexOfPhrase } from '../../../servers/postgres/sql/phrases.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import type { SeedRow } from '../setup.ts';
import type { TableNames } from './table-names.ts';

type ParsedRows = NonNullable<NonNullable<ParsedScenario['databases']>[number]['value']['rows']>;

const dateTypes = ['date', 'timestamp', 'timestamptz'];
const mayChangeDateStyle = createWordFilter('datestyle');

/** Links the seed rows of a database. `definition` is the schema's SQL; null for a built-in schema. */
export function linkRows(
  rows: ParsedRows,
  { tables, shownName }: TableNames,
  definition: string | null,
  reader: Reader,
): SeedRow[] {
  if (rows.length === 0) return [];
  // The grammar drops values of the wrong type. Do not report them again as missing.
  const allValuesRead = reader.diagnostics.every(({ code }) => code !== 'wrong-type');
  const columnsByTable = findColumns(definition);
  return rows.flatMap(({ name, value }) => {
    const table = shownName(name.value);
    if (tables && !tables.includes(table)) reader.unknownName('table', name, tables);
    const columns = columnsByTable.get(table) ?? [];
    return value.map((row): SeedRow => {
      // Cells have names only if the row was written as a mapping.
      const namedCells = row.flatMap((cell) => ('name' in cell ? [cell] : []));
      const values = row.map((cell) => ('name' in cell ? cell.value : cell));
      const firstCell = namedCells[0]?.name ?? values[0];
      const span = spanFrom(firstCell?.span ?? name.span, values.at(-1)?.span);
      if (namedCells.length === 0 && allValuesRead) checkMissing(columns.slice(row.length), span, reader);
      for (const [index, { sql, span: place }] of values.entries()) {
        const column =
          namedCells.length === 0
            ? columns[index]
            : columns.find((candidate) => candidate.name === namedCells[index]?.name.value);
        if (sql !== null && dateTypes.includes(column?.type ?? '')) checkDate({ value: sql, span: place }, reader);
      }
      return {
        line: reader.lineOf({ span }),
        table,
        columns: namedCells.length === 0 ? null : namedCells.map((cell) => cell.name.value),
        row: values.map(({ sql }) => sql),
      };
    });
  });
}

/** Reports omitted columns that have no default, because PostgreSQL would silently fill them with NULL. */
function checkMissing(omitted: readonly DefinedColumn[], span: Span, reader: Reader): void {
  const missing = omitted
    .filter(({ isGenerated, nodes }) => !isGenerated && indexOfPhrase(nodes, 'default') < 0)
    .map(({ name }) => name);
  if (missing.length > 0) reader.wrongValue(span, { is: 'value-for-columns', columns: missing });
}

const yearLastDatePattern = /^(?<first>\d\d?)(?<separator>[./-])(?<second>\d\d?)\k<separator>(?<year>\d{4})\b/;

/** Warns about a date such as `02.01.2026`, in which either number could be the month. */
function checkDate({ value, span }: Located<string>, reader: Reader): void {
  const parts = yearLastDatePattern.exec(value)?.groups;
  if (!parts) return;
  const { first = '', second = '', year = '' } = parts;
  const canBeMonth = (number: string) => Number(number) <= 12;
  if (Number(first) === Number(second) || !canBeMonth(first) || !canBeMonth(second)) return;
  const toIsoDate = (month: string, day: string) => `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`;
  reader.report('ambiguous-date', span, {
    found: value,
    read: toIsoDate(first, second),
    other: toIsoDate(second, first),
  });
}

/** The columns of each table. Skips tables that the schema alters, and all tables if it mentions DateStyle. */
function findColumns(definition: string | null): Map<string, readonly DefinedColumn[]> {
  if (definition === null || mayChangeDateStyle(definition)) return new Map();
  const tables = findDefinedTables(definition).tables.filter(({ isAltered }) => !isAltered);
  return new Map(tables.map(({ name, columns }) => [name, columns ?? []]));
}
