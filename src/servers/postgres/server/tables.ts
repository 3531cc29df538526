import { assertDefined } from '../../../common/base/assert.ts';
import type { TypedResult } from '../server-ids.ts';
import { identifier, literal } from '../sql/quote.ts';
import type { Table, TypedTable } from '../table.ts';
import type { ServerConnection } from './connection.ts';

export interface ServerTable extends Table {
  /** The ORDER BY clause; empty for a table without columns. */
  readonly order: string;
}

const lockNotAvailable = '55P03';

/** A table cannot be read because of an ACCESS EXCLUSIVE lock, as after an uncommitted TRUNCATE. */
export class TableLocked extends Error {
  override readonly name = 'TableLocked';
}

/**
 * The fallback if a column type, such as json, has no ordering. A column named `t` shadows the alias and becomes the
 * only sort key. Do not fix that: existing snapshots depend on the order.
 */
const orderByText = 'ORDER BY t::text COLLATE "C"';

export async function withRowOrder(admin: ServerConnection, tables: readonly Table[]): Promise<ServerTable[]> {
  const ordered: ServerTable[] = [];
  for (const table of tables) {
    const columns = await admin.runInternal(`SELECT attname, attcollation <> 0 FROM pg_catalog.pg_attribute
      WHERE attrelid = ${literal(table.target)}::regclass AND attnum > 0 AND NOT attisdropped ORDER BY attnum`);
    const sorted = { ...table, order: buildOrderBy(columns.rows) };
    const { failure } = await admin.script(`${buildSelect(sorted)} LIMIT 0`);
    ordered.push(failure ? { ...table, order: orderByText } : sorted);
  }
  return ordered;
}

/** Sorts text by bytes, as PGlite does, regardless of the server's locale. */
function buildOrderBy(columns: readonly TypedResult['rows'][number][]): string {
  const keys = columns.map(
    ([name, isText]) => `t.${identifier(assertDefined(name, 'column'))}${isText === 't' ? ' COLLATE "C"' : ''}`,
  );
  return keys.length === 0 ? '' : `ORDER BY ${keys.join(', ')}`;
}

function buildSelect({ source, order }: ServerTable): string {
  return `SELECT * FROM ${source} t ${order}`;
}

/**
 * Reads the committed rows of `tables` from one snapshot.
 * @throws TableLocked instead of waiting for a lock.
 */
export async function readTables(admin: ServerConnection, tables: readonly ServerTable[]): Promise<TypedTable[]> {
  if (tables.length === 0) return [];
  const sources = tables.map(({ source }) => source).join(', ');
  const setup = [
    'BEGIN ISOLATION LEVEL REPEATABLE READ, READ ONLY',
    `LOCK TABLE ${sources} IN ACCESS SHARE MODE NOWAIT`,
  ];
  const { results, failure } = await admin.script([...setup, ...tables.map(buildSelect), 'COMMIT'].join('; '));
  if (!failure)
    return tables.map(({ name: table }, index) => ({
      table,
      result: assertDefined(results[setup.length + index], table),
    }));
  await admin.runInternal('ROLLBACK');
  if (failure.code === lockNotAvailable) throw new TableLocked(failure.message);
  const failedTableIndex = results.length - setup.length;
  if (failedTableIndex < 0 || tables[failedTableIndex]?.order === orderByText) throw new Error(failure.message);
  // An array or composite type may contain a type without an ordering, which shows only now. Sort by text instead.
  return readTables(
    admin,
    tables.map((table, index) => (index === failedTableIndex ? { ...table, order: orderByText } : table)),
  );
}
