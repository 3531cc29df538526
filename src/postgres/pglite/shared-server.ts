import type { EngineLimits } from '../watchdog.js';
import type { PgliteServer } from './pglite-server.js';

/**
 * One server for the whole process, because each takes hundreds of megabytes. Its users come one after another, in the
 * order in which they ask; the first one starts it.
 */
export class SharedServer {
  readonly #open: (changed: Partial<EngineLimits>) => PgliteServer;
  #server: PgliteServer | null = null;
  #last: Promise<unknown> = Promise.resolve();

  constructor(open: (changed: Partial<EngineLimits>) => PgliteServer) {
    this.#open = open;
  }

  /** Calls `work` when it is its turn, with the server to itself until it settles. `changed` differs from the usual limits. */
  use<T>(changed: Partial<EngineLimits>, work: (server: PgliteServer) => Promise<T>): Promise<T> {
    const turn = this.#last.then(() => {
      this.#server ??= this.#open(changed);
      this.#server.setLimits(changed);
      return work(this.#server);
    });
    this.#last = turn.catch(() => {});
    return turn;
  }
}
