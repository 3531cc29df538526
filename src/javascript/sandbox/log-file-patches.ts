// A file that a service only appends to is a log: nothing in a run depends on it. It becomes standard error.

import fs from 'node:fs';
import { dirname, resolve } from 'node:path';
import { Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { type EntrySandbox, patchForEntry } from '../network/entry-sandbox.ts';
import { describeReadLog } from '../problems/sandbox-problems.ts';
import { standardError } from './log-patches.ts';
import type { FilePatch, Patch } from './patches.ts';

/** By module, because a file would survive a crash. */
const logFiles = new WeakMap<object, Set<string>>();

const toPath = (file: unknown) => resolve(file instanceof URL ? fileURLToPath(file) : String(file));

function openLog({ module }: EntrySandbox, file: unknown): number {
  logFiles.set(module, (logFiles.get(module) ?? new Set<string>()).add(toPath(file)));
  return standardError;
}

const isAppendOnly = (flags: unknown) => flags === 'a' || flags === 'as';

const pinoTransport = /[\\/]node_modules[\\/]pino[\\/]lib[\\/]transport\.js$/;

/** A transport of pino only passes the log to a worker thread. */
export function findTransportPatch(file: string): FilePatch | null {
  return pinoTransport.test(file) ? replaceTransport : null;
}

function replaceTransport(module: { exports: unknown }): void {
  module.exports = () => {
    const stream = new Writable({ write: (line, _encoding, done) => void process.stderr.write(line, done) });
    process.nextTick(() => stream.emit('ready'));
    return Object.assign(stream, { flushSync() {} });
  };
}

/** `stat` is not among them, because a logger asks for the size of its file. */
const reads = ['openSync', 'readFileSync', 'existsSync', 'accessSync', 'readdirSync'];

export const logFilePatches: readonly Patch[] = [
  ...reads.map((name) =>
    patchForEntry(fs, name, (entry, [file, flags], _receiver, real) => {
      if (name === 'openSync' && isAppendOnly(flags)) return openLog(entry, file);
      for (const log of logFiles.get(entry.module) ?? [])
        if (toPath(file) === (name === 'readdirSync' ? dirname(log) : log))
          entry.fail(describeReadLog(entry.caller, log));
      return real();
    }),
  ),
  ...Object.entries({ appendFileSync: 'a', writeFileSync: 'w' }).map(([name, defaultFlag]) =>
    patchForEntry(fs, name, (entry, [file, data, options], _receiver, real) => {
      const isLog = typeof file === 'number' ? file === standardError : isAppendOnly(options?.flag ?? defaultFlag);
      if (!isLog) return real();
      if (typeof file !== 'number') openLog(entry, file);
      return void process.stderr.write(data);
    }),
  ),
  // A stream accepts data before it has opened its file.
  patchForEntry(fs.WriteStream.prototype, 'write', (_entry, parameters, stream, real) =>
    isAppendOnly(stream.flags) ? Reflect.apply(process.stderr.write, process.stderr, parameters) : real(),
  ),
  // A logger creates its folder first. Any other write to that folder is refused.
  patchForEntry(fs, 'mkdirSync', () => {}),
];
