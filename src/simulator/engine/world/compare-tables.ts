import { assert } from '../../../common/base/assert.ts';
import type { Row } from '../../../common/model/sql.ts';
import { type Database, type TableRows, UnsupportedError } from '../../../servers/postgres/database.ts';
import type { WorldState } from '../../trace/world-state.ts';

/** Asserts that the committed rows of `database` equal those derived from the trace. */
export async function compareTables(database: Database, world: WorldState): Promise<void> {
  for (const { table, rows } of await committedTables(database)) {
    const traced = [...world.table(database.name, table).rows()].map(({ values }) => values);
    assert(
      toSortedText(traced) === toSortedText(rows),
      `the trace and PostgreSQL differ about ${database.name}.${table}`,
    );
  }
}

/** Reads the committed rows. Returns no tables if an open transaction prevents that. */
async function committedTables(database: Database): Promise<readonly TableRows[]> {
  try {
    return await database.tables();
  } catch (error) {
    if (error instanceof UnsupportedError) return [];
    throw error;
  }
}

function toSortedText(rows: readonly Row[]): string {
  return rows
    .map((row) => JSON.stringify(row))
    .sort()
    .join('\n');
}
