import type { TypedResult } from './server-ids.js';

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
