import type { ServerAddress } from '../../servers/postgres/server/address.js';
import { ServerConnection, type Settings } from '../../servers/postgres/server/connection.js';
import { commonSettings } from '../../servers/postgres/server/settings.js';

/** A session of inbox-sim itself. It is opened on demand, again after it was closed, and does one job at a time. */
export class OwnSession {
  #connection: ServerConnection | null = null;
  #queue: Promise<unknown> = Promise.resolve();
  #load = 0;

  constructor(
    private readonly address: ServerAddress,
    private readonly applicationName: string,
    private readonly settings: Settings = {},
  ) {}

  /** The jobs that run or wait. */
  get load(): number {
    return this.#load;
  }

  /** @throws ServerUnavailable */
  use<Result>(job: (connection: ServerConnection) => Promise<Result>): Promise<Result> {
    return this.#inTurn(async () => {
      if (!this.#connection || this.#connection.lost) {
        const settings = { ...commonSettings, ...this.settings };
        this.#connection = await ServerConnection.open(this.address, this.applicationName, settings);
      }
      return job(this.#connection);
    });
  }

  /** After the jobs that have been given. */
  close(): Promise<void> {
    return this.#inTurn(async () => {
      this.#connection?.close();
      await this.#connection?.ended;
    });
  }

  #inTurn<Result>(job: () => Promise<Result>): Promise<Result> {
    this.#load++;
    const result = this.#queue.then(job).finally(() => this.#load--);
    this.#queue = result.catch(() => {});
    return result;
  }
}
