import type { ServerAddress } from '../../servers/postgres/server/address.ts';
import { ServerConnection, type Settings } from '../../servers/postgres/server/connection.ts';
import { commonSettings } from '../../servers/postgres/server/settings.ts';

/**
 * A PostgreSQL session for inbox-sim's internal queries. It connects and reconnects on demand, and runs one job at a
 * time.
 */
export class InternalSession {
  private readonly address: ServerAddress;
  private readonly applicationName: string;
  private readonly settings: Settings;
  #connection: ServerConnection | null = null;
  #queue: Promise<unknown> = Promise.resolve();
  #load = 0;

  constructor(address: ServerAddress, applicationName: string, settings: Settings = {}) {
    this.address = address;
    this.applicationName = applicationName;
    this.settings = settings;
  }

  /** The number of running and queued jobs. */
  get load(): number {
    return this.#load;
  }

  /** @throws ServerUnavailable */
  use<Result>(job: (connection: ServerConnection) => Promise<Result>): Promise<Result> {
    return this.#enqueue(async () => {
      if (!this.#connection || this.#connection.isLost) {
        const settings = { ...commonSettings, ...this.settings };
        this.#connection = await ServerConnection.open(this.address, this.applicationName, settings);
      }
      return job(this.#connection);
    });
  }

  /** Closes the connection after the queued jobs finish. */
  close(): Promise<void> {
    return this.#enqueue(async () => {
      this.#connection?.close();
      await this.#connection?.ended;
    });
  }

  #enqueue<Result>(job: () => Promise<Result>): Promise<Result> {
    this.#load++;
    const result = this.#queue.then(job).finally(() => this.#load--);
    this.#queue = result.catch(() => {});
    return result;
  }
}
