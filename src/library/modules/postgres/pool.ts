import pg from 'pg';
import { isCalledByLibrary, isUserLocation, locateCaller } from '../call-stack.js';
import type { AnyFunction } from '../sandbox/patches.js';
import { type MemorySocket, type QueryOrigin, simulatedHost } from './socket.js';

/** The origin of the `pool.query` call that is asking for a client, or that has just got one. */
let poolQuery: QueryOrigin | null = null;

function withPoolQuery<T>(origin: QueryOrigin | null, act: () => T): T {
  poolQuery = origin;
  try {
    return act();
  } finally {
    poolQuery = null;
  }
}

/**
 * A query builder that is awaited starts its query in `then`, where the stack does not have the awaiting function. One
 * tick later, the asynchronous stack does.
 */
function refineOrigin(origin: QueryOrigin, result: unknown): unknown {
  if (isUserLocation(origin.location) || !(result instanceof Promise)) return result;
  const locateLater = async () => {
    await new Promise((resolve) => process.nextTick(resolve));
    const location = locateCaller();
    if (isUserLocation(location)) origin.location = location;
    return await result;
  };
  return locateLater();
}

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
    const origin = poolQuery ?? { location: locateCaller() };
    getSocket(this).queuedOrigins.push(origin);
    return refineOrigin(origin, (super.query as AnyFunction)(...parameters));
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

  override query = ((...parameters: unknown[]) => {
    const origin = { location: locateCaller() };
    const result = withPoolQuery(origin, () => (super.query as AnyFunction)(...parameters));
    return refineOrigin(origin, result);
  }) as pg.Pool['query'];

  override connect = ((callback?: AnyFunction) => {
    const origin = poolQuery;
    const location = origin ? origin.location : locateCaller();
    if (!callback) {
      const isByLibrary = isCalledByLibrary();
      return super.connect().then((client) => {
        this.checkedOut.set(client, { location, isByLibrary });
        return client;
      });
    }
    return super.connect((error, client, release) => {
      if (client) this.checkedOut.set(client, { location, isByLibrary: false });
      withPoolQuery(origin, () => callback(error, client, release));
    });
  }) as pg.Pool['connect'];
}
