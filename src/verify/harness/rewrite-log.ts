import type { Row, RowChange } from '../../common/model/sql.ts';
import type { Clock } from '../model/clock.ts';

/** The consecutive updates of one row. Times are on the `Clock`. */
export interface Rewrites {
  readonly table: string;
  readonly count: number;
  readonly firstAt: number;
  readonly lastAt: number;
  /** The latest commit that updated the row. */
  readonly commit: readonly RowChange[];
}

const maxRows = 1000;

/** Leaves out timestamps, because `verify` itself changes them when it expires a lease. */
const contentKey = (table: string, row: Row): string =>
  JSON.stringify([table, row]).replace(/\d{4}-\d\d-\d\d[ T][\d:.]+/g, '');

/** Counts the updates of each row since the latest fault or input. It follows a row by its content, so it needs no key. */
export class RewriteLog {
  private readonly clock: Clock;
  readonly #byContent = new Map<string, Rewrites>();
  #hasFault = false;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  onFault(): void {
    this.#hasFault = true;
    this.#byContent.clear();
  }

  onInput(): void {
    this.#byContent.clear();
  }

  onCommit(commit: readonly RowChange[]): void {
    if (!this.#hasFault) return;
    const now = this.clock.now();
    for (const { table, before, after } of commit) {
      if (!before) continue;
      const key = contentKey(table, before);
      const { count = 0, firstAt = now } = this.#byContent.get(key) ?? {};
      this.#byContent.delete(key);
      if (after && this.#byContent.size < maxRows)
        this.#byContent.set(contentKey(table, after), { table, count: count + 1, firstAt, lastAt: now, commit });
    }
  }

  get rows(): Rewrites[] {
    return [...this.#byContent.values()];
  }

  clear(): void {
    this.#hasFault = false;
    this.#byContent.clear();
  }
}
