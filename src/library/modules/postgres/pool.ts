import pg from 'pg';
import { isCalledByLibrary, locateCaller } from '../call-stack.js';
import type { AnyFunction } from '../sandbox/patches.js';
import { type MemorySocket, simulatedHost } from './socket.js';

/** The location of the `pool.query` call whose client has just become available. */
let poolQueryLocation: string | null = null;

export function buildConnectionString(database: string): string {
  return `postgres://inbox_sim@${simulatedHost}/${encodeURIComponent(database)}?sslmode=disable`;
}

export function getSocket(client: pg.ClientBase): MemorySocket {
  return (client as pg.Client).connection.stream as MemorySocket;
}

/** A client that tells its socket where each query comes from. */
class LocatingClient extends pg.Client {
  constructor(config?: pg.ClientConfig) {
    super(config);
    // A lost connection also rejects the query. Without a listener it would be a crash, which the search injects anyway.
    this.on('error', () => {});
  }

  override query = ((...parameters: unknown[]) => {
    getSocket(this).queuedLocations.push(poolQueryLocation ?? locateCaller());
    return (super.query as AnyFunction)(...parameters);
  }) as pg.Client['query'];
}

/** A node-postgres pool that knows which of its clients are checked out. Create it inside the sandbox. */
export class SimulatedPool extends pg.Pool {
  /** Where each client was taken. */
  readonly checkedOut = new Map<pg.ClientBase, { readonly location: string | null; readonly isByLibrary: boolean }>();

  constructor(database: string) {
    const connection = { host: simulatedHost, user: 'inbox_sim', database, ssl: false };
    super({ ...connection, idleTimeoutMillis: 0, Client: LocatingClient as new () => pg.ClientBase });
    this.on('error', () => {});
    this.on('release', (_error, client) => this.checkedOut.delete(client));
  }

  override connect = ((callback?: AnyFunction) => {
    const location = locateCaller();
    if (!callback) {
      const isByLibrary = isCalledByLibrary();
      return super.connect().then((client) => {
        this.checkedOut.set(client, { location, isByLibrary });
        return client;
      });
    }
    return super.connect((error, client, release) => {
      if (client) this.checkedOut.set(client, { location, isByLibrary: false });
      poolQueryLocation = location;
      try {
        callback(error, client, release);
      } finally {
        poolQueryLocation = null;
      }
    });
  }) as pg.Pool['connect'];
}
