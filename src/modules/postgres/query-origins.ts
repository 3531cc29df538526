// Tells a socket where each query and each checkout comes from. By the time that a pool or a busy client writes a query, the stack no
// longer has its caller.

import type pg from 'pg';
import { identifyUserCallers, isCalledByLibrary, isUserLocation, locateCaller } from '../call-stack.js';
import { findRunningEntry } from '../network/entry-sandbox.js';
import { type AnyFunction, Patch, patchFunction, sharePatches, wrapFunction } from '../sandbox/patches.js';
import { running } from '../sandbox/sandbox.js';
import { type Driver, listLoadedCopies, loadDriver, mainFile } from './driver-choice.js';
import type { ProgramSession } from './session.js';
import { MemorySocket, type QueryOrigin } from './socket.js';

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

/** Where the program is asking a pool for a client. */
export function locateCheckout(): string | null {
  return poolQuery ? poolQuery.location : locateCaller();
}

/** Adds no promise reaction before the program's own, because that could reorder its operations. */
function checkOut(pool: pg.Pool, connect: AnyFunction, callback: AnyFunction | undefined): unknown {
  const origin = poolQuery;
  const entry = findRunningEntry();
  entry?.checkouts.noteRequest(pool);
  // `pool.query` releases its client itself.
  const borrower =
    entry && !origin
      ? { location: locateCaller(), callers: identifyUserCallers(), isByLibrary: isCalledByLibrary() }
      : null;
  const track = (client: pg.PoolClient | undefined) => {
    const socket = (client as Partial<pg.Client> | undefined)?.connection?.stream;
    if (client && socket instanceof MemorySocket)
      socket.owner.checkouts.track(pool, client, socket.host as ProgramSession, borrower);
  };
  if (!callback) {
    const promise = connect();
    promise.then(track, () => {});
    return promise;
  }
  return connect((error: unknown, client: pg.PoolClient | undefined, release: unknown) => {
    track(client);
    return withPoolQuery(origin, () => callback(error, client, client?.release ?? release));
  });
}

function createPatches({ Pool, Client }: Driver): Patch[] {
  return [
    patchFunction(Pool.prototype, 'query', (_sandbox, parameters, real) => {
      const origin = { location: locateCaller() };
      const result = withPoolQuery(origin, () => real(...parameters));
      return refineOrigin(origin, result);
    }),
    new Patch(Pool.prototype, 'connect', (original) => {
      return function connect(this: pg.Pool, callback?: AnyFunction) {
        return running.sandbox ? checkOut(this, original.bind(this), callback) : original.call(this, callback);
      };
    }),
    wrapFunction(Client.prototype, 'query', ([query], real, client: Partial<pg.Client>) => {
      const socket = client.connection?.stream;
      if (!(socket instanceof MemorySocket)) return real();
      const origin = poolQuery ?? { location: locateCaller() };
      socket.queuedQueries.push({ origin, text: typeof query === 'string' ? query : String(query?.text ?? '') });
      return refineOrigin(origin, real());
    }),
  ];
}

/** Call it for each file that a start of an entry has evaluated. Its copy of node-postgres ends with that start. */
export function patchLoadedFile(file: string, exports: unknown): void {
  if (mainFile.test(file)) for (const patch of createPatches(exports as Driver)) patch.apply();
}

const patchers = new WeakMap<Driver, () => () => void>();

/** Patches `drivers` and every other loaded copy of node-postgres. Returns a function that reverts that. */
export function trackQueryOrigins(drivers: readonly Driver[]): () => void {
  const reverts = [...drivers, ...listLoadedCopies().map(loadDriver)].map((driver) => {
    const patch = patchers.get(driver) ?? sharePatches(createPatches(driver));
    patchers.set(driver, patch);
    return patch();
  });
  return () => {
    for (const revert of reverts) revert();
  };
}
