import type { Row, RowChange } from '../../common/model/sql.ts';
import type { Table } from './state.ts';

/** Identifies the rows that a periodic job writes to one table. Columns are given by index. */
export interface PeriodicRule {
  readonly table: string;
  /** The values that such a row has, such as its task name. */
  readonly labels: readonly { readonly column: number; readonly value: string }[];
  /** Whether a row holds input data, and so is compared even if it has the labels. */
  readonly hasInputText?: (row: Row) => boolean;
  /** Set if `column` must hold the `key` of a labelled row in another table. */
  readonly parent?: { readonly column: number; readonly table: string; readonly key: number };
}

export const hasLabels = (row: Row, { labels }: PeriodicRule): boolean =>
  labels.every(({ column, value }) => row[column] === value);

export const rowVersions = ({ before, after }: RowChange): Row[] => [before, after].filter((row) => row !== null);

/** Removes the rows of periodic jobs from the states and commits of one run. */
export class PeriodicRows {
  private readonly rules: readonly PeriodicRule[];
  /** For each rule with a parent, the keys of the periodic jobs so far. A job may be deleted before its log. */
  readonly #parentKeys = new Map<PeriodicRule, Set<string | null | undefined>>();

  constructor(rules: readonly PeriodicRule[] = []) {
    this.rules = rules;
    for (const rule of rules) if (rule.parent) this.#parentKeys.set(rule, new Set());
  }

  filterTables(tables: readonly Table[]): readonly Table[] {
    if (this.rules.length === 0) return tables;
    for (const { name, rows } of tables) this.#rememberJobs(name, rows);
    return tables.map((table) => ({ ...table, rows: table.rows.filter((row) => !this.#has(table.name, row)) }));
  }

  /** Returns null if the whole commit belongs to a periodic job. */
  filterCommit(commit: readonly RowChange[]): readonly RowChange[] | null {
    if (this.rules.length === 0 || commit.length === 0) return commit;
    for (const change of commit) this.#rememberJobs(change.table, rowVersions(change));
    const changes = commit.filter((change) => !rowVersions(change).some((row) => this.#has(change.table, row)));
    return changes.length > 0 ? changes : null;
  }

  #rememberJobs(table: string, rows: readonly Row[]): void {
    for (const [{ parent }, keys] of this.#parentKeys) {
      if (parent?.table !== table) continue;
      for (const row of rows) if (this.#has(table, row)) keys.add(row[parent.key]);
    }
  }

  #has(table: string, row: Row): boolean {
    return this.rules.some((rule) => {
      if (rule.table !== table || !hasLabels(row, rule) || rule.hasInputText?.(row)) return false;
      return !rule.parent || this.#parentKeys.get(rule)?.has(row[rule.parent.column]);
    });
  }
}
