/** A statement that was modified or skipped. */
export interface Rewrite {
  /**
   * - `server`: skipped, because it affects the whole server;
   * - `owner`: the ownership change was removed;
   * - `database`: redirected to the run's database;
   * - `if-possible`: errors about a missing or already existing role are ignored;
   * - `superuser`: run with superuser privileges;
   * - `alias`: a name from a login was mapped to the default database or user;
   * - `denied`: skipped, because the run's role lacks permission;
   * - `failed`: also denied, but it may do other work too, so setup stopped;
   * - `client`: skipped, because it is a psql variable or a setting that older servers lack.
   */
  readonly kind:
    | 'server'
    | 'owner'
    | 'database'
    | 'if-possible'
    | 'superuser'
    | 'alias'
    | 'denied'
    | 'failed'
    | 'client';
  /** The start of the statement, without string literals, which may be passwords. */
  readonly statement: string;
}

const maxRewrites = 10_000;

/** The rewrites of one run. Each schedule repeats the migrations, so equal statements count once. */
export class Rewrites {
  readonly #seen = new Map<string, Rewrite>();
  onNew: (rewrite: Rewrite) => void = () => {};

  get all(): Rewrite[] {
    return [...this.#seen.values()];
  }

  add(rewrite: Rewrite): void {
    const key = `${rewrite.kind} ${rewrite.statement}`;
    if (this.#seen.has(key) || this.#seen.size >= maxRewrites) return;
    this.#seen.set(key, rewrite);
    this.onNew(rewrite);
  }
}
