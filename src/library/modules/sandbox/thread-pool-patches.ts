// Runs a service's file reads, compression and key derivation on the main thread, so that they end in a repeatable order.

import crypto from 'node:crypto';
import fs from 'node:fs';
import zlib from 'node:zlib';
import { type EntrySandbox, patchForEntry } from '../network/entry-sandbox.js';
import type { AnyFunction, Patch } from './patches.js';

const pathReads = ['readFile', 'readdir', 'readlink', 'realpath', 'access', 'stat', 'lstat'];
/** A stream uses these. The guard of `openSync` refuses to open a file for writing. */
const descriptorReads = ['open', 'read', 'fstat', 'close'];
const codecs = Object.keys(zlib).filter((name) => `${name}Sync` in zlib);

function runSync({ timers }: EntrySandbox, target: object, name: string, values: unknown[], callback: AnyFunction) {
  try {
    const result = Reflect.get(target, `${name}Sync`)(...values);
    timers.addImmediate(() => callback(null, result, ...(name === 'read' ? [values[1]] : [])));
  } catch (error) {
    timers.addImmediate(() => callback(error));
  }
}

function patchCallbacks(target: object, names: readonly string[]): Patch[] {
  return names.map((name) =>
    patchForEntry(target, name, (entry, parameters) => {
      const callback = typeof parameters.at(-1) === 'function' ? parameters.pop() : () => {};
      runSync(entry, target, name, parameters, callback);
    }),
  );
}

export const threadPoolPatches: readonly Patch[] = [
  ...patchCallbacks(fs, [...pathReads, ...descriptorReads]),
  patchForEntry(fs, 'createReadStream', (_entry, parameters) => Reflect.construct(fs.ReadStream, parameters)),
  ...patchCallbacks(zlib, codecs),
  ...patchCallbacks(crypto, ['pbkdf2', 'scrypt', 'hkdf']),
  ...pathReads.map((name) =>
    patchForEntry(fs.promises, name, (entry, parameters) => {
      return new Promise((resolve, reject) =>
        runSync(entry, fs, name, parameters, (error, result) => (error ? reject(error) : resolve(result))),
      );
    }),
  ),
];
