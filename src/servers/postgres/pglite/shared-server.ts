import type { EngineLimits } from '../watchdog.js';
import type { PgliteServer } from './pglite-server.js';

/** Shares one lazily started server, because each takes hundreds of megabytes. Callers use it in turn, in order. */
export class SharedServer {
  readonly #open: (overrides: Partial<EngineLimits>) => PgliteServer;
  #server: PgliteServer | null = null;
  #last: Promise<unknown> = Promise.resolve();

  constructor(open: (overrides: Partial<EngineLimits>) => PgliteServer) {
    this.#open = open;
  }

  /** Gives `work` exclusive use of the server until it settles, with the given overrides of the default limits. */
  use<T>(overrides: Partial<EngineLimits>, work: (server: PgliteServer) => Promise<T>): Promise<T> {
    const turn = this.#last.then(() => {
      this.#server ??= this.#open(overrides);
      this.#server.setLimits(overrides);
      return work(this.#server);
    });
    this.#last = turn.catch(() => {});
    return turn;
  }
}
