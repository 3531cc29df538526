import crypto from 'node:crypto';
import { type Patch, patchFunction, type Simulation } from './patches.ts';
import { outsideSandbox, type Sandbox } from './sandbox.ts';

const uuidBytes = 16;

function nextFraction(sandbox: Sandbox): number {
  return sandbox.openRandom()() / 2 ** 32;
}

/** As in Node, `offset` and `size` count the elements of a typed array. */
function fill<Target extends ArrayBufferView | ArrayBuffer>(
  sandbox: Sandbox,
  target: Target,
  offset = 0,
  size?: number,
): Target {
  const view: ArrayBufferView = ArrayBuffer.isView(target) ? target : new Uint8Array(target);
  const elementBytes: number = Object(target).BYTES_PER_ELEMENT ?? 1;
  const start = offset * elementBytes;
  const length = size === undefined ? view.byteLength - start : size * elementBytes;
  const bytes = new Uint8Array(view.buffer, view.byteOffset + start, length);
  const next = sandbox.openRandom();
  for (const index of bytes.keys()) bytes[index] = next() >>> 24;
  return target;
}

/** Lets the real function reject wrong arguments. */
function withChecks(compute: Simulation): Simulation {
  return (sandbox, parameters, real) => {
    outsideSandbox(() => real(...parameters));
    return compute(sandbox, parameters, real);
  };
}

function createUuid(sandbox: Sandbox): string {
  const digits = fill(sandbox, Buffer.alloc(uuidBytes)).toString('hex');
  return digits.replace(/^(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-4$3-8$4-');
}

/** Supports the form of a function that takes a callback as its last argument. */
function withCallback(compute: Simulation): Simulation {
  return (sandbox, parameters, real) => {
    const callback = parameters.at(-1);
    if (typeof callback !== 'function') return compute(sandbox, parameters, real);
    const value = compute(sandbox, parameters.slice(0, -1), real);
    return void sandbox.timers.addImmediate(() => callback(null, value));
  };
}

const fillBuffer: Simulation = (sandbox, [buffer, offset, size]) => fill(sandbox, buffer, offset, size);

const pickInteger: Simulation = (sandbox, parameters) => {
  const [min, max] = parameters.length === 1 ? [0, ...parameters] : parameters;
  return min + Math.floor(nextFraction(sandbox) * (max - min));
};

const webCrypto = Object.getPrototypeOf(crypto.webcrypto);

export const globalRandomPatches: readonly Patch[] = [
  patchFunction(Math, 'random', nextFraction),
  patchFunction(webCrypto, 'randomUUID', createUuid),
  patchFunction(webCrypto, 'getRandomValues', withChecks(fillBuffer)),
];

export const builtInRandomPatches: readonly Patch[] = [
  patchFunction(crypto, 'randomUUID', createUuid),
  patchFunction(
    crypto,
    'randomBytes',
    withCallback(withChecks((sandbox, [size]) => fill(sandbox, Buffer.alloc(size)))),
  ),
  patchFunction(crypto, 'randomFillSync', withChecks(fillBuffer)),
  patchFunction(crypto, 'randomFill', withCallback(fillBuffer)),
  patchFunction(crypto, 'randomInt', withCallback(withChecks(pickInteger))),
];

/** Returns undefined unless the value is one of the real functions, and those are patched. */
export function findRandomStandIn(value: unknown): unknown {
  return new Map(builtInRandomPatches.map(({ replacement }) => replacement)).get(value);
}
