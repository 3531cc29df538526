import type { HostSession, SqlHost } from '../../../common/model/external-handler.ts';

/** Tracks whether a handler is waiting for the database, and disconnects a killed handler from it. */
export class WatchedHost implements SqlHost {
  private readonly host: SqlHost;
  private readonly watcher: { onConnect(): void; onError(): void };
  readonly database: string;
  /** The sessions with a pending call. */
  readonly #busySessions = new Set<HostSession>();
  #isDisconnected = false;

  constructor(host: SqlHost, watcher: { onConnect(): void; onError(): void }) {
    this.host = host;
    this.watcher = watcher;
    this.database = host.database;
  }

  get isBusy(): boolean {
    return this.#busySessions.size > 0;
  }

  disconnect(): void {
    this.#isDisconnected = true;
  }

  connect(): HostSession {
    this.watcher.onConnect();
    const hostSession = this.#isDisconnected ? null : this.host.connect();
    const liveSession = () => (this.#isDisconnected ? null : hostSession);
    const connectionLost = { kind: 'lost' } as const;
    const call = async <T>(send: (target: HostSession) => Promise<T>, resultIfDisconnected: T): Promise<T> => {
      const target = liveSession();
      if (!target) return resultIfDisconnected;
      this.#busySessions.add(target);
      return send(target).finally(() => this.#busySessions.delete(target));
    };
    return {
      get transaction() {
        return liveSession()?.transaction ?? 'none';
      },
      describe: (...args) => call((target) => target.describe(...args), connectionLost),
      execute: async (...args) => {
        const reply = await call((target) => target.execute(...args), connectionLost);
        if (reply.kind !== 'done') this.watcher.onError();
        return reply;
      },
      toText: (...args) => call((target) => target.toText(...args), connectionLost),
      toBinary: (...args) => call((target) => target.toBinary(...args), connectionLost),
      abort: () => call((target) => target.abort(), undefined),
      cancel: () => liveSession()?.cancel(),
      close: () => {
        if (hostSession) this.#busySessions.delete(hostSession);
        liveSession()?.close();
      },
    };
  }
}
