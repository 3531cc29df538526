// Aging moves a stored timestamp back, so that a lease or a backoff expires without a wait.

import type { Item } from '../compare/difference.ts';

export interface TimeColumn {
  readonly table: string;
  readonly column: string;
}

/** A timestamp in one row. `key` identifies the row, and `value` is in PostgreSQL's text format. */
export interface StoredTime extends TimeColumn {
  readonly key: Item;
  readonly value: string;
}

export interface TimeMove extends StoredTime {
  readonly to: string;
}

/** What was aged in a run that then differed from the baseline. */
export interface AgedColumns {
  readonly columns: readonly TimeColumn[];
  /** The normalized expiry checks that the run sent for these columns. */
  readonly checks: readonly string[];
}

/**
 * Why it is unknown whether the service finishes the work that waits on these columns:
 * - `slow-sweeper`: a statement looks for expired values, but did not run after they were aged;
 * - `cannot-age`: a trigger or CDC would see our update, or a constraint rejects it;
 * - `aging-interferes`: aging itself may have changed the result, as it does with a business deadline.
 */
export interface AgingProblem {
  readonly name: 'slow-sweeper' | 'cannot-age' | 'aging-interferes';
  readonly columns: readonly string[];
}

/** Returns the distinct `table.column` names, sorted. */
export function columnNames(columns: readonly TimeColumn[]): string[] {
  return [...new Set(columns.map(({ table, column }) => `${table}.${column}`))].sort();
}
