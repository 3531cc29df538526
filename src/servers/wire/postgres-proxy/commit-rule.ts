import type { RowChange } from '../../../common/model/sql.ts';
import type { ArmedFaults, WireFault, WireRule } from '../armed-faults.ts';

/** A transaction that wrote rows and is about to commit. */
export interface Commit {
  readonly rows: readonly RowChange[];
}

/**
 * Injects a fault into the first commit that matches all the specified conditions. An error code is a SQLSTATE, or one
 * of the `errorCategories` in real-errors.ts.
 */
export interface CommitRule extends WireRule<Commit> {
  readonly operation: 'commit';
  readonly fault: WireFault<string>;
  /** The table name, schema-qualified unless the schema is `public`. */
  readonly table?: string;
}

export type CommitFaults = ArmedFaults<CommitRule, Commit>;

export function matchesRule({ table }: CommitRule, { rows }: Commit): boolean {
  return table === undefined || rows.some((row) => row.table === table);
}
