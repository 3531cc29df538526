import type { RowChange } from '../../../common/model/sql.js';
import type { ArmedFaults, WireFault, WireRule } from '../armed-faults.js';

/** A transaction that has written and is about to commit. */
export interface Commit {
  readonly rows: readonly RowChange[];
}

/**
 * Picks the first commit that meets every condition given.
 * The code of an error is a SQLSTATE, or one of the `troubles` of real-errors.ts.
 */
export interface CommitRule extends WireRule<Commit> {
  readonly operation: 'commit';
  readonly fault: WireFault<string>;
  /** With its schema, unless that is `public`. */
  readonly table?: string;
}

export type CommitFaults = ArmedFaults<CommitRule, Commit>;

export function meetsRule({ table }: CommitRule, { rows }: Commit): boolean {
  return table === undefined || rows.some((row) => row.table === table);
}
