import type { Span } from '../../../common/model/diagnostic.js';
import { type Located, type Reader, spanFrom } from '../../../common/yaml/reader.js';
import { findDefinedTables } from '../../../servers/postgres/sql/defined-tables.js';
import type { Token } from '../../../servers/postgres/sql/lexer.js';
import { isWord, splitStatements } from '../../../servers/postgres/sql/split.js';
import type { ParsedScenario } from '../grammar/scenario.js';
import type { SeedRow } from '../setup.js';
import { splitColumnList } from './column-rules.js';

type ParsedRows = NonNullable<NonNullable<ParsedScenario['databases']>[number]['value']['rows']>;

/** Links the seed rows of a database. `definition` is the schema's SQL; null for a built-in schema. */
export function linkRows(
  rows: ParsedRows,
  tables: readonly string[] | null,
  definition: string | null,
  reader: Reader,
): SeedRow[] {
  if (rows.length === 0) return [];
  // The grammar drops values of the wrong type. Do not report them again as missing.
  const allValuesRead = reader.diagnostics.every(({ code }) => code !== 'wrong-type');
  const columnsByTable = definition === null ? new Map<string, Column[]>() : parseColumns(definition);
  return rows.flatMap(({ name, value }) => {
    if (tables && !tables.includes(name.value)) reader.unknownName('table', name, tables);
    const table = name.value;
    const columns = columnsByTable.get(table) ?? [];
    return value.map((row): SeedRow => {
      // Cells have names only if the row was written as a mapping.
      const named = row.flatMap((cell) => ('name' in cell ? [cell] : []));
      const values = row.map((cell) => ('name' in cell ? cell.value : cell));
      const span = spanFrom(named[0]?.name.span ?? values[0]?.span ?? name.span, values.at(-1)?.span);
      if (named.length === 0 && allValuesRead) checkMissing(columns.slice(row.length), span, reader);
      for (const [at, { sql, span: place }] of values.entries()) {
        const column =
          named.length === 0 ? columns[at] : columns.find((candidate) => candidate.name === named[at]?.name.value);
        if (sql !== null && column?.isDate) checkDate({ value: sql, span: place }, reader);
      }
      return {
        line: reader.lineOf({ span }),
        table,
        columns: named.length === 0 ? null : named.map((cell) => cell.name.value),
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

/** Warns about a date such as `02.01.2026`, in which either number could be the month. */
function checkDate({ value, span }: Located<string>, reader: Reader): void {
  const [, first = '', , second = '', year = ''] = /^(\d\d?)([./-])(\d\d?)\2(\d{4})\b/.exec(value) ?? [];
  if (first === '' || Number(first) === Number(second) || Number(first) > 12 || Number(second) > 12) return;
  const iso = (month: string, day: string) => `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`;
  reader.report('ambiguous-date', span, { found: value, read: iso(first, second), other: iso(second, first) });
}

interface Column {
  readonly name: string;
  readonly isDate: boolean;
  readonly hasDefault: boolean;
}

/** The columns of each table. Skips tables that an ALTER mentions, and all tables if the schema mentions DateStyle. */
function parseColumns(definition: string): Map<string, Column[]> {
  const found = new Map<string, Column[]>();
  const statements = splitStatements(definition);
  if (statements.some(({ tokens }) => tokens.some(({ value }) => value === 'datestyle'))) return found;
  const altered = new Set(
    statements.flatMap(({ tokens }) => (isWord(tokens[0], 'alter') ? tokens.map(({ value }) => value) : [])),
  );
  for (const { name, start, columns } of findDefinedTables(definition).tables) {
    const statement = statements.find((candidate) => candidate.start <= start && start < candidate.end);
    if (!columns || !statement || altered.has(name)) continue;
    const parts = splitColumnList(statement.tokens);
    found.set(
      name,
      columns.map((column) => parseColumn(column, parts.find(([first]) => first?.value === column) ?? [])),
    );
  }
  return found;
}

function parseColumn(name: string, part: readonly Token[]): Column {
  const type = part[1]?.value ?? '';
  return {
    name,
    isDate: ['date', 'timestamp', 'timestamptz'].includes(type),
    hasDefault: /^(?:big|small)?serial$/.test(type) || part.some((token) => isWord(token, 'default', 'generated')),
  };
}
