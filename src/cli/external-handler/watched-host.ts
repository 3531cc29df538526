import type { HostSession, SqlHost } from '../../common/model/external-handler.js';

/** Tracks whether a handler is waiting for the database, and disconnects a killed handler from it. */
export class WatchedHost implements SqlHost {
  readonly database: string;
  /** The sessions with a pending call. */
  readonly #waiting = new Set<HostSession>();
  #isCutOff = false;

  constructor(
    private readonly host: SqlHost,
    private readonly watcher: { onConnect(): void; onError(): void },
  ) {
    this.database = host.database;
  }

  get isBusy(): boolean {
    return this.#waiting.size > 0;
  }

  cutOff(): void {
    this.#isCutOff = true;
  }

  connect(): HostSession {
    this.watcher.onConnect();
    const opened = this.#isCutOff ? null : this.host.connect();
    const session = () => (this.#isCutOff ? null : opened);
    const lost = { kind: 'lost' } as const;
    const call = async <T>(send: (to: HostSession) => Promise<T>, ifCutOff: T): Promise<T> => {
      const to = session();
      if (!to) return ifCutOff;
      this.#waiting.add(to);
      return send(to).finally(() => this.#waiting.delete(to));
    };
    return {
      get transaction() {
        return session()?.transaction ?? 'none';
      },
      describe: (...args) => call((to) => to.describe(...args), lost),
      execute: async (...args) => {
        const reply = await call((to) => to.execute(...args), lost);
        if (reply.kind !== 'done') this.watcher.onError();
        return reply;
      },
      toText: (...args) => call((to) => to.toText(...args), lost),
      toBinary: (...args) => call((to) => to.toBinary(...args), lost),
      abort: () => call((to) => to.abort(), undefined),
      cancel: () => session()?.cancel(),
      close: () => {
        if (opened) this.#waiting.delete(opened);
        session()?.close();
      },
    };
  }
}
