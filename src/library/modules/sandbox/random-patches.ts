import crypto from 'node:crypto';
import { type Patch, patchFunction, type Simulation } from './patches.js';
import type { Sandbox } from './sandbox.js';

const uuidBytes = 16;

function nextFraction(sandbox: Sandbox): number {
  return sandbox.nextRandom() / 2 ** 32;
}

function fill<Target extends ArrayBufferView>(sandbox: Sandbox, target: Target, offset = 0, size?: number): Target {
  const bytes = new Uint8Array(target.buffer, target.byteOffset + offset, size ?? target.byteLength - offset);
  for (const index of bytes.keys()) bytes[index] = sandbox.nextRandom() >>> 24;
  return target;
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
  patchFunction(webCrypto, 'getRandomValues', fillBuffer),
];

export const builtInRandomPatches: readonly Patch[] = [
  patchFunction(crypto, 'randomUUID', createUuid),
  patchFunction(
    crypto,
    'randomBytes',
    withCallback((sandbox, [size]) => fill(sandbox, Buffer.alloc(size))),
  ),
  patchFunction(crypto, 'randomFillSync', fillBuffer),
  patchFunction(crypto, 'randomFill', withCallback(fillBuffer)),
  patchFunction(crypto, 'randomInt', withCallback(pickInteger)),
];
