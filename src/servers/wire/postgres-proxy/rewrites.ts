/** A statement that has not run as it was written. */
export interface Rewrite {
  /**
   * - `server`: skipped, because it changes the whole server;
   * - `owner`: the new owner is left out;
   * - `database`: it goes to the database of the run, whichever it names;
   * - `if-possible`: a missing role, or one that exists already, is no error;
   * - `superuser`: it has run with the rights of a superuser;
   * - `denied`: skipped, because the server has denied it to the role of the run;
   * - `failed`: denied likewise, but it may do other work too, so the setup has stopped;
   * - `client`: skipped, because it is a variable of psql, or a setting that older servers lack.
   */
  readonly kind: 'server' | 'owner' | 'database' | 'if-possible' | 'superuser' | 'denied' | 'failed' | 'client';
  /** Its start, without string constants, which may be passwords. */
  readonly statement: string;
}

const mostRewrites = 10_000;

/** The rewrites of one run. Each schedule repeats the migrations, so equal statements count once. */
export class Rewrites {
  readonly #seen = new Map<string, Rewrite>();
  onNew: (rewrite: Rewrite) => void = () => {};

  get all(): Rewrite[] {
    return [...this.#seen.values()];
  }

  add(rewrite: Rewrite): void {
    const key = `${rewrite.kind} ${rewrite.statement}`;
    if (this.#seen.has(key) || this.#seen.size >= mostRewrites) return;
    this.#seen.set(key, rewrite);
    this.onNew(rewrite);
  }
}
