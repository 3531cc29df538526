import type { SqlValue } from './sql.ts';

/**
 * A write of an item. An item is a piece of data that a scenario names in `writes` and `reads`, regardless of the table
 * or database that stores it. `read-your-writes` and `monotonic-reads` are defined over items.
 */
export interface ItemWrite {
  readonly item: string;
  /** The new value; null if the item is deleted, absent if the scenario gives no value. */
  readonly value?: SqlValue;
}

/** The result of a query for an item. */
export interface ItemRead {
  readonly item: string;
  /** Whether any returned row matched the item. */
  readonly found: boolean;
  /** The value column of the matching rows; null if the scenario names no such column. */
  readonly values: readonly SqlValue[] | null;
}
