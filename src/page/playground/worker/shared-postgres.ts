import type { PostgresEngine } from '../../../servers/engine.ts';
import { type Database, LimitExceeded } from '../../../servers/postgres/database.ts';
import { PgliteServer } from '../../../servers/postgres/pglite/pglite-server.ts';
import { extensionBundles, splitExtensions } from '../../../servers/postgres/sql/extensions.ts';
import type { EngineLimits } from '../../../servers/postgres/watchdog.ts';
import { Countdown } from './countdown.ts';
import { browserHost } from './host.ts';
import { type EndReason, type PostgresState, postgresAssets, SimulatorStopped, toEndReason } from './messages.ts';

type Download = (names: readonly string[]) => Promise<void>;

const startSeconds = 60;

/** Three times the usual limits: a browser reports no CPU time, so a busy phone would look like a runaway statement. */
const timeLimits = { statementMilliseconds: 15_000, scenarioMilliseconds: 90_000 };

/** Downloads the extensions of a database first, so that the download does not count as statement time. */
class BrowserServer extends PgliteServer {
  readonly download: Download;

  constructor(download: Download, onFailure: (error: Error) => void) {
    super({ host: browserHost, onFailure });
    this.download = download;
  }

  override async createDatabase(name: string, definition: string, isOnly?: boolean): Promise<Database> {
    const bundles = splitExtensions(definition).extensions.flatMap(
      (extension) => extensionBundles.get(extension.name) ?? [],
    );
    await this.download(bundles.map((bundle) => `pglite/${bundle}.tar.gz`));
    return super.createDatabase(name, definition, isOnly);
  }
}

/** The worker's single PostgreSQL instance. Calls take turns using it, and it is replaced after any failure. */
export class SharedPostgres {
  readonly download: Download;
  readonly onState: (state: PostgresState) => void;
  #server: Promise<PgliteServer> | null = null;
  #queue: Promise<unknown> = Promise.resolve();
  /** Why the current server stopped; null if it has not. */
  failure: EndReason | null = null;

  constructor(download: Download, onState: (state: PostgresState) => void) {
    this.download = download;
    this.onState = onState;
  }

  /**
   * Waits for earlier calls and for PostgreSQL to start. The caller has exclusive use until `finished` resolves.
   * @throws SimulatorStopped
   */
  acquire(limits: Partial<EngineLimits>, finished: Promise<void>): Promise<PostgresEngine> {
    // Calls that wait for the same start share its failure, instead of each trying again.
    const turn = Promise.all([this.#ensureStarted(), this.#queue]).then(async () => {
      if (this.failure) this.discard();
      const server = await this.#ensureStarted();
      server.setLimits({ ...timeLimits, ...limits });
      this.onState('ready');
      return { server, description: null, warning: null, close: async () => {} };
    });
    this.#queue = Promise.allSettled([this.#queue, turn, finished]).then(() => {});
    return turn;
  }

  /** Terminates PostgreSQL, even in the middle of a statement. The next {@link acquire} starts a new instance. */
  discard(): void {
    this.#server?.then((server) => server.close()).catch(() => {});
    this.#server = null;
  }

  #ensureStarted(): Promise<PgliteServer> {
    this.#server ??= this.#start().catch((error) => {
      const reason = this.failure ?? toEndReason(error);
      this.#server = null;
      this.onState(reason);
      throw new SimulatorStopped(reason);
    });
    return this.#server;
  }

  async #start(): Promise<PgliteServer> {
    this.failure = null;
    this.onState('loading');
    await this.download(postgresAssets);
    const server = new BrowserServer(this.download, (error) => {
      this.failure = error instanceof LimitExceeded ? 'time-limit' : toEndReason(error.cause ?? error);
      this.onState(this.failure);
    });
    const timeout = new Countdown(startSeconds, () => {
      this.failure = 'stuck';
      void server.close();
    });
    timeout.restart();
    try {
      await server.startedFromArchive();
      return server;
    } catch (error) {
      await server.close();
      throw error;
    } finally {
      timeout.stop();
    }
  }
}
