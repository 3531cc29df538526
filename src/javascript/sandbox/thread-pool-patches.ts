// Node reads files, compresses, derives keys and compiles WebAssembly on other threads. For a service, that work runs
// on the main thread, so that it ends within a turn and in a repeatable order.

import crypto from 'node:crypto';
import fs from 'node:fs';
import zlib from 'node:zlib';
import { type EntrySandbox, patchForEntry } from '../network/entry-sandbox.ts';
import type { AnyFunction, Patch } from './patches.ts';

const pathReads = ['readFile', 'readdir', 'readlink', 'realpath', 'access', 'stat', 'lstat'];
/** A stream uses these. The guard of `openSync` refuses to open a file for writing. */
const descriptorReads = ['open', 'read', 'fstat', 'close'];
/** Their synchronous forms accept a log file, and refuse any other write. */
const logWrites = ['mkdir', 'appendFile', 'writeFile'];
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

const webAssembly = Reflect.get(globalThis, 'WebAssembly');

async function instantiate([source, imports]: Parameters<AnyFunction>): Promise<unknown> {
  if (source instanceof webAssembly.Module) return new webAssembly.Instance(source, imports);
  const module = new webAssembly.Module(source);
  return { module, instance: new webAssembly.Instance(module, imports) };
}

export const threadPoolPatches: readonly Patch[] = [
  ...patchCallbacks(fs, [...pathReads, ...descriptorReads, ...logWrites]),
  patchForEntry(fs, 'createReadStream', (_entry, parameters) => Reflect.construct(fs.ReadStream, parameters)),
  patchForEntry(webAssembly, 'compile', async (_entry, [bytes]) => new webAssembly.Module(bytes)),
  patchForEntry(webAssembly, 'instantiate', (_entry, parameters) => instantiate(parameters)),
  ...patchCallbacks(zlib, codecs),
  ...patchCallbacks(crypto, ['pbkdf2', 'scrypt', 'hkdf']),
  ...[...pathReads, ...logWrites].map((name) =>
    patchForEntry(fs.promises, name, (entry, parameters) => {
      return new Promise((resolve, reject) =>
        runSync(entry, fs, name, parameters, (error, result) => (error ? reject(error) : resolve(result))),
      );
    }),
  ),
];
