import type { TypedResult } from './server-ids.js';
import { identifier, literal } from './sql/quote.js';

/** A table of a scenario's database. A partition counts as part of its root table. */
export interface Table {
  readonly name: string;
  /** The FROM item for the table's rows. It includes partitions and excludes inheritance children. */
  readonly source: string;
}

/** The rows of a table, sorted by value. */
export interface TypedTable {
  readonly table: string;
  readonly result: TypedResult;
}

/** Selects the pids of the backends that hold or await an ACCESS EXCLUSIVE lock on a table in `schema`. */
export function exclusiveLockersQuery(schema: string): string {
  return `SELECT DISTINCT pid FROM pg_catalog.pg_locks WHERE mode = 'AccessExclusiveLock' AND relation IN (
    SELECT oid FROM pg_catalog.pg_class WHERE relnamespace = to_regnamespace(${literal(identifier(schema))}))`;
}
