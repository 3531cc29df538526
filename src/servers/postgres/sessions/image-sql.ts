import { present } from '../../../common/base/assert.js';
import type { Row, SqlValue } from '../../../common/model/sql.js';
import { parseRowText, rowTextSql } from '../changes/row-text.js';
import { identifier, literal } from '../sql/quote.js';
import type { DatabaseFacts, TableFacts } from './table-facts.js';
import type { RowLock, SavepointLevel } from './transaction-image.js';

/** A statement that restores the rows or row locks of a transaction that was suspended for another session. */
export interface RestoreStatement {
  readonly text: string;
  /** The expected row count; null if it is not checked. */
  readonly rows: number | null;
}

/** The statements that restore one savepoint level. Run them in order, with triggers disabled. */
export function buildRestoreStatements({ changes, locks }: SavepointLevel, facts: DatabaseFacts): RestoreStatement[] {
  // Lock first: a row that was locked and then changed keeps the stronger of the two locks.
  const statements: RestoreStatement[] = locks.filter(({ isOwnRow }) => !isOwnRow).map(lockStatement);
  let rows: Row[] = [];
  for (const [index, [, , relation, kind, before, after]] of changes.entries()) {
    const table = present(facts.byName.get(relation ?? ''), `table ${relation}`);
    const row = after == null ? null : parseRow(table, after);
    if (kind === 'INSERT' && row) {
      rows.push(row);
      // Consecutive inserts into one table become one statement.
      const [, , nextRelation, nextKind] = changes[index + 1] ?? [];
      if (nextRelation === relation && nextKind === kind) continue;
      statements.push(insertStatement(table, rows));
      rows = [];
      continue;
    }
    const condition = rowCondition(table, present(before, 'row before'));
    if (row === null) statements.push({ text: `DELETE FROM ${table.source} "!" WHERE ${condition}`, rows: 1 });
    else
      statements.push({
        text: `UPDATE ${table.source} "!" SET ${assignments(table, row)} WHERE ${condition}`,
        rows: 1,
      });
  }
  statements.push(...locks.filter(({ isOwnRow }) => isOwnRow).map(lockStatement));
  if (changes.length > 0) statements.push(captureStatement(changes));
  return statements;
}

function parseRow(table: TableFacts, text: string): Row {
  return table.columns.length === 0 ? [] : parseRowText(text);
}

function insertStatement(table: TableFacts, rows: readonly Row[]): RestoreStatement {
  const list = table.insertable.length === 0 ? '' : ` (${table.insertable.map(identifier).join(', ')})`;
  const values = rows.map(
    (row) => `(${table.insertable.map((column) => toSqlLiteral(valueIn(table, row, column))).join(', ')})`,
  );
  const text =
    table.insertable.length === 0
      ? `INSERT INTO ${table.target} SELECT FROM pg_catalog.generate_series(1, ${rows.length})`
      : `INSERT INTO ${table.target}${list} OVERRIDING SYSTEM VALUE VALUES ${values.join(', ')}`;
  return { text, rows: rows.length };
}

function assignments(table: TableFacts, row: Row): string {
  return table.updatable
    .map((column) => `${identifier(column)} = ${toSqlLiteral(valueIn(table, row, column))}`)
    .join(', ');
}

/** Matches the row whose text form is `text` by its key. If the table has no key, matches one identical row. */
function rowCondition(table: TableFacts, text: string): string {
  const row = parseRow(table, text);
  if (table.key.length > 0)
    return keyCondition(
      table,
      table.key.map((column) => valueIn(table, row, column)),
    );
  return `"!".ctid = (SELECT "?".ctid FROM ${table.source} "?" WHERE ${rowTextSql('"?"')} = ${literal(text)}
    LIMIT 1 FOR UPDATE SKIP LOCKED)`;
}

function keyCondition(table: TableFacts, values: readonly SqlValue[]): string {
  return table.key
    .map((column, index) => `"!".${identifier(column)} = ${toSqlLiteral(values[index] ?? null)}`)
    .join(' AND ');
}

function valueIn(table: TableFacts, row: Row, column: string): SqlValue {
  return row[table.columns.indexOf(column)] ?? null;
}

function toSqlLiteral(value: SqlValue): string {
  return value === null ? 'NULL' : literal(value);
}

function lockStatement({ table, ctid, key, strength, isKeptByUpdate }: RowLock): RestoreStatement {
  // Prefer the key: KEY SHARE lets other sessions update the row, which changes its ctid.
  const condition = table.key.length > 0 ? keyCondition(table, key) : `"!".ctid = '${ctid}'`;
  return {
    text: `SELECT FROM ${table.source} "!" WHERE ${condition} FOR ${strength}`,
    rows: isKeptByUpdate ? null : 1,
  };
}

/** The capture trigger is disabled too, so its rows are restored explicitly. */
function captureStatement(changes: readonly Row[]): RestoreStatement {
  const values = changes.map((change) => `(${change.slice(0, 6).map(toSqlLiteral).join(', ')})`).join(', ');
  return {
    text: `INSERT INTO inbox_sim.capture (seq, database, relation, kind, before, after) OVERRIDING SYSTEM VALUE VALUES ${values}`,
    rows: changes.length,
  };
}
