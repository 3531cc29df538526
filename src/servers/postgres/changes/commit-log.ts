import { assertDefined } from '../../../common/base/assert.ts';
import type { Instant } from '../../../common/base/time.ts';
import type { Row } from '../../../common/model/sql.ts';

/** The captured rows of one committed transaction, in write order. */
export interface Commit {
  readonly committedAt: Instant;
  readonly rows: readonly Row[];
}

/** The position of a database that has just been defined: its definition counts as its first commit. */
export const firstPosition = 1;

/** The commits of each database that has a replica, in commit order. Replicas replay this log instead of the WAL. */
export class CommitLog {
  readonly #commits = new Map<string, Commit[]>();

  /** Starts recording the commits of `database`. */
  track(database: string): void {
    if (!this.#commits.has(database)) this.#commits.set(database, []);
  }

  isTracked(database: string): boolean {
    return this.#commits.has(database);
  }

  /** Appends a commit to the log. A commit without row changes is ignored, because there is nothing to replay. */
  add(database: string, captured: readonly Row[], committedAt: Instant): void {
    if (captured.length === 0) return;
    // DELETE ... RETURNING yields rows in physical order, so sort them by `seq`.
    const rows = captured.toSorted(([firstSeq], [secondSeq]) => Number(firstSeq) - Number(secondSeq));
    this.#commits.get(database)?.push({ committedAt, rows });
  }

  /** The position after the last commit. */
  position(database: string): number {
    return firstPosition + this.#commitsOf(database).length;
  }

  /** The `count` commits that follow `position`. */
  after(database: string, position: number, count: number): readonly Commit[] {
    const start = position - firstPosition;
    return this.#commitsOf(database).slice(start, start + count);
  }

  reset(): void {
    this.#commits.clear();
  }

  #commitsOf(database: string): readonly Commit[] {
    return assertDefined(this.#commits.get(database), `commits of ${database}`);
  }
}
