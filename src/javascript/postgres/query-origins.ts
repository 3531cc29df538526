// Tells a socket where each query and each checkout comes from. By the time that a pool or a busy client writes a query, the stack no
// longer has its caller.

import type pg from 'pg';
import { identifyUserCallers, isCalledByLibrary, isUserLocation, locateCaller } from '../call-stack.ts';
import { findRunningEntry } from '../network/entry-sandbox.ts';
import {
  type AnyFunction,
  type FilePatch,
  Patch,
  patchFunction,
  sharePatches,
  wrapFunction,
} from '../sandbox/patches.ts';
import { running } from '../sandbox/sandbox.ts';
import { type Driver, listLoadedCopies, loadDriver, mainFile } from './driver-choice.ts';
import type { ProgramSession } from './session.ts';
import { MemorySocket, type QueryOrigin } from './socket.ts';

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

/**
 * Sees the result of `connect` through the pool's promise constructor. A reaction to the promise itself could reorder the
 * program's operations, and would count as a handler of its rejection.
 */
function watchResolution(pool: pg.Pool, connect: AnyFunction, onClient: (client: pg.PoolClient) => void): unknown {
  const PoolPromise: PromiseConstructor = Reflect.get(pool, 'Promise');
  const construct = (_target: unknown, [start]: AnyFunction[]) =>
    new PoolPromise((resolve, reject) => {
      const deliver = (client: pg.PoolClient) => {
        onClient(client);
        resolve(client);
      };
      start?.(deliver, reject);
    });
  Reflect.set(pool, 'Promise', new Proxy(PoolPromise, { construct }));
  try {
    return connect();
  } finally {
    Reflect.set(pool, 'Promise', PoolPromise);
  }
}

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
  if (!callback) return watchResolution(pool, connect, track);
  return connect((error: unknown, client: pg.PoolClient | undefined, release: unknown) => {
    track(client);
    return withPoolQuery(origin, () => callback(error, client, client?.release ?? release));
  });
}

function createPoolPatches(prototype: object): Patch[] {
  return [
    patchFunction(prototype, 'query', (_sandbox, parameters, real) => {
      const origin = { location: locateCaller() };
      const result = withPoolQuery(origin, () => real(...parameters));
      return refineOrigin(origin, result);
    }),
    new Patch(prototype, 'connect', (original) => {
      return function connect(this: pg.Pool, callback?: AnyFunction) {
        return running.sandbox ? checkOut(this, original.bind(this), callback) : original.call(this, callback);
      };
    }),
  ];
}

function createClientPatches(prototype: object): Patch[] {
  return [
    wrapFunction(prototype, 'query', ([query], real, client: Partial<pg.Client>) => {
      const socket = client.connection?.stream;
      if (!(socket instanceof MemorySocket)) return real();
      const origin = poolQuery ?? { location: locateCaller() };
      socket.queuedQueries.push({ origin, text: typeof query === 'string' ? query : String(query?.text ?? '') });
      return refineOrigin(origin, real());
    }),
  ];
}

const poolFile = /[\\/]node_modules[\\/]pg-pool[\\/]index\.js$/;

function applyAll(patches: readonly Patch[]): void {
  for (const patch of patches) patch.apply();
}

export function findDriverPatch(file: string): FilePatch | null {
  if (mainFile.test(file)) return ({ exports }) => applyAll(createClientPatches((exports as Driver).Client.prototype));
  if (poolFile.test(file)) return ({ exports }) => applyAll(createPoolPatches((exports as Driver['Pool']).prototype));
  return null;
}

const patchers = new WeakMap<object, () => () => void>();

/** Several copies of node-postgres may share one pg-pool. */
function patchOnce(prototype: object, createPatches: (prototype: object) => Patch[]): () => void {
  const patch = patchers.get(prototype) ?? sharePatches(createPatches(prototype));
  patchers.set(prototype, patch);
  return patch();
}

/** Patches `drivers` and every other loaded copy of node-postgres. Returns a function that reverts that. */
export function trackQueryOrigins(drivers: readonly Driver[]): () => void {
  const reverts = [...drivers, ...listLoadedCopies().map(loadDriver)].flatMap(({ Pool, Client }) => [
    patchOnce(Object.getPrototypeOf(Pool.prototype), createPoolPatches),
    patchOnce(Client.prototype, createClientPatches),
  ]);
  return () => {
    for (const revert of reverts) revert();
  };
}
