import type pg from 'pg';
import { isCalledByLibrary } from '../call-stack.ts';
import type { OperationSource } from '../instance/operation-source.ts';
import type { AnyFunction } from '../sandbox/patches.ts';
import { locateCheckout } from './query-origins.ts';
import { type MemorySocket, simulatedHost } from './socket.ts';

export function buildConnectionString(database: string): string {
  return `postgres://inbox_sim@${simulatedHost}/${encodeURIComponent(database)}?sslmode=disable`;
}

export function getSocket(client: pg.ClientBase): MemorySocket {
  return (client as pg.Client).connection.stream as MemorySocket;
}

/** A node-postgres pool that knows which of its clients are checked out. */
export interface SimulatedPool extends pg.Pool {
  /** Where each client was taken. */
  readonly checkedOut: Map<pg.ClientBase, { readonly location: string | null; readonly isByLibrary: boolean }>;
}

/** Call it inside the sandbox. */
export function createPool(instance: OperationSource): SimulatedPool {
  const { driver } = instance.module;
  const connection = { host: simulatedHost, user: 'inbox_sim', database: instance.process.database.name, ssl: false };
  const pool = new driver.pg.Pool({ ...connection, idleTimeoutMillis: 0 });
  const checkedOut: SimulatedPool['checkedOut'] = new Map();
  const realConnect: AnyFunction = pool.connect.bind(pool);
  // A lost connection also rejects the query. Without a listener it would be a crash, which the search injects anyway.
  pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));

  function connect(callback?: AnyFunction): unknown {
    const checkout = { location: locateCheckout(), isByLibrary: !callback && isCalledByLibrary() };
    const failure = driver.checkCaller(checkout.location);
    if (failure) instance.fail(failure);
    const track = (client: pg.PoolClient) => {
      const { release } = client;
      checkedOut.set(client, checkout);
      // Older pools have no event for a release.
      client.release = (error) => {
        checkedOut.delete(client);
        release(error);
      };
      return client;
    };
    if (!callback) return realConnect().then(track);
    return realConnect((error: unknown, client: pg.PoolClient | undefined, release: unknown) =>
      callback(error, client, client ? track(client).release : release),
    );
  }

  // A program may destructure these.
  return Object.assign(pool, { checkedOut, connect, query: pool.query.bind(pool) });
}
