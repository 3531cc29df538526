import type { EngineLimits } from '../watchdog.ts';
import type { PgliteServer } from './pglite-server.ts';

/** Shares one lazily started server, because each takes hundreds of megabytes. Callers use it in turn, in order. */
export class SharedServer {
  readonly #open: (overrides: Partial<EngineLimits>) => PgliteServer;
  #server: PgliteServer | null = null;
  #lastTurn: Promise<unknown> = Promise.resolve();

  constructor(open: (overrides: Partial<EngineLimits>) => PgliteServer) {
    this.#open = open;
  }

  /**
   * Gives `work` exclusive use of the server until it settles, with the given overrides of the default limits. The work
   * is skipped if `signal` is aborted before its turn.
   */
  use<T>(
    overrides: Partial<EngineLimits>,
    work: (server: PgliteServer) => Promise<T>,
    signal?: AbortSignal,
  ): Promise<T> {
    const turn = this.#lastTurn.then(() => {
      signal?.throwIfAborted();
      this.#server ??= this.#open(overrides);
      this.#server.setLimits(overrides);
      return work(this.#server);
    });
    this.#lastTurn = turn.catch(() => {});
    return turn;
  }

  /** Stops the server, even in the middle of a statement. The next caller gets a new one. */
  async discard(): Promise<void> {
    const server = this.#server;
    this.#server = null;
    await server?.close();
  }
}
