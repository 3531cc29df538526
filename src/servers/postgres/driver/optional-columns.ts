// `ALTER TABLE … ADD COLUMN IF NOT EXISTS` does nothing if the columns exist. PostgreSQL's catalog says whether they do.

import type { Row, SqlNotice, SqlResult } from '../../../common/model/sql.ts';
import type { TableRows } from '../database.ts';
import type { Token } from '../sql/lexer.ts';
import { isName, nameAt } from '../sql/names.ts';
import { matchAt, startsWith } from '../sql/phrases.ts';
import { identifier, literal } from '../sql/quote.ts';
import { isOperator, isWord, splitStatements } from '../sql/split.ts';
import { splitAtCommas, toTree } from '../sql/tree.ts';

export interface OptionalColumns {
  /** The parts of the table's name, as written. */
  readonly table: readonly string[];
  /** Whether the statement is `ALTER TABLE IF EXISTS`. */
  readonly isTableOptional: boolean;
  readonly columns: readonly string[];
}

/** Returns null unless the text is one ALTER TABLE whose every action is `ADD [COLUMN] IF NOT EXISTS`. */
export function findOptionalColumns(text: string): OptionalColumns | null {
  const [statement, secondStatement] = splitStatements(text);
  if (!statement || secondStatement || !startsWith(statement.tokens, 'alter table')) return null;
  const isTableOptional = startsWith(statement.tokens, 'alter table if exists');
  const tokens = toTree(statement.tokens).slice(isTableOptional ? 4 : 2);
  const nameStart = isWord(tokens[0], 'only') ? 1 : 0;
  const nameEnd = nameAt(tokens, nameStart)?.nextIndex;
  if (nameEnd === undefined) return null;
  const actions = splitAtCommas(tokens.slice(isOperator(tokens[nameEnd], '*') ? nameEnd + 1 : nameEnd));
  const columns = actions.flatMap((action) => readOptionalColumn(action) ?? []);
  const nameParts = tokens.slice(nameStart, nameEnd).filter(isName);
  const table = nameParts.map(({ value }) => value);
  return columns.length === actions.length ? { table, isTableOptional, columns } : null;
}

function readOptionalColumn(action: readonly Token[]): string | null {
  const end = matchAt(action, 0, 'add column? if not exists <name> <name>');
  return end < 0 ? null : (action[end - 2]?.value ?? null);
}

/** The query returns no row if the table is missing, and otherwise the first column that it lacks, or NULL. */
export function writeColumnLookup({ table, columns }: OptionalColumns, tables: readonly TableRows[]): string {
  // The session translates the schema in a literal, but only a cast finds a bare name outside the search path.
  const name = literal(table.map(identifier).join('.'));
  const isKnown = table.length === 1 && tables.some((known) => known.table === table[0]);
  const relation = isKnown ? `${name}::regclass` : `pg_catalog.to_regclass(${name})`;
  return `SELECT (
      SELECT wanted FROM pg_catalog.unnest(ARRAY[${columns.map(literal).join(', ')}]::name[]) AS wanted
      WHERE relkind NOT IN ('r', 'p') OR NOT EXISTS (
        SELECT FROM pg_catalog.pg_attribute WHERE attrelid = ${relation} AND attname = wanted AND attnum > 0)
      LIMIT 1)
    FROM pg_catalog.pg_class WHERE oid = ${relation}`;
}

/** From the rows of the lookup: PostgreSQL's result if the statement does nothing, or else the words for its change. */
export function predictAlteration(
  { table, isTableOptional, columns }: OptionalColumns,
  [row]: readonly Row[],
): SqlResult | string {
  const missing = row ? row[0] : columns[0];
  const relation = `relation "${table.at(-1)}"`;
  if (!row && isTableOptional) return skipAlteration('00000', [`${relation} does not exist`]);
  if (missing) return `ALTER TABLE ${table.join('.')} ADD COLUMN ${missing}`;
  const reasons = columns.map((column) => `column "${column}" of ${relation} already exists`);
  return skipAlteration('42701', reasons);
}

function skipAlteration(code: string, reasons: readonly string[]): SqlResult {
  const notices = reasons.map((reason): SqlNotice => ({ severity: 'NOTICE', code, message: `${reason}, skipping` }));
  return { tag: 'ALTER TABLE', columns: [], rows: [], typedColumns: null, notices };
}
