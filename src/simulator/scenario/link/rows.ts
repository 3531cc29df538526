import type { Span } from '../../../common/model/diagnostic.ts';
import { type Located, type Reader, spanFrom } from '../../../common/yaml/reader.ts';
import { findDefinedTables } from '../../../servers/postgres/sql/defined-tables.ts';
import type { Token } from '../../../servers/postgres/sql/lexer.ts';
import { isWord, splitStatements } from '../../../servers/postgres/sql/split.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import type { SeedRow } from '../setup.ts';
import { splitColumnList } from './column-rules.ts';
import type { TableNames } from './table-names.ts';

type ParsedRows = NonNullable<NonNullable<ParsedScenario['databases']>[number]['value']['rows']>;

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
  const columnsByTable = definition === null ? new Map<string, Column[]>() : parseColumns(definition);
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
        if (sql !== null && column?.isDate) checkDate({ value: sql, span: place }, reader);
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
function checkMissing(omitted: readonly Column[], span: Span, reader: Reader): void {
  const missing = omitted.filter(({ hasDefault }) => !hasDefault).map(({ name }) => name);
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

interface Column {
  readonly name: string;
  readonly isDate: boolean;
  readonly hasDefault: boolean;
}

/** The columns of each table. Skips tables that an ALTER mentions, and all tables if the schema mentions DateStyle. */
function parseColumns(definition: string): Map<string, Column[]> {
  const columnsByTable = new Map<string, Column[]>();
  const statements = splitStatements(definition);
  if (statements.some(({ tokens }) => tokens.some(({ value }) => value === 'datestyle'))) return columnsByTable;
  const wordsInAlters = new Set(
    statements.flatMap(({ tokens }) => (isWord(tokens[0], 'alter') ? tokens.map(({ value }) => value) : [])),
  );
  for (const { name, start, columns } of findDefinedTables(definition).tables) {
    const statement = statements.find((candidate) => candidate.start <= start && start < candidate.end);
    if (!columns || !statement || name.split('.').some((part) => wordsInAlters.has(part))) continue;
    const parts = splitColumnList(statement.tokens);
    columnsByTable.set(
      name,
      columns.map((column) => parseColumn(column, parts.find(([first]) => first?.value === column) ?? [])),
    );
  }
  return columnsByTable;
}

const serialTypes = ['smallserial', 'serial', 'bigserial'];

function parseColumn(name: string, part: readonly Token[]): Column {
  const [, typeToken] = part;
  const type = typeToken?.value ?? '';
  return {
    name,
    isDate: ['date', 'timestamp', 'timestamptz'].includes(type),
    hasDefault: serialTypes.includes(type) || part.some((token) => isWord(token, 'default', 'generated')),
  };
}
