// Treats every write to standard output or standard error as logging. It completes within the turn, and never reaches
// standard output, which belongs to the report.

import fs from 'node:fs';
import { format } from 'node:util';
import { type AnyFunction, type Patch, patchFunction, wrapFunction } from './patches.ts';
import { outsideSandbox, running } from './sandbox.ts';

const standardOutput = 1;
export const standardError = 2;

/** Set while a module's top-level code may log. */
let divertsAll = false;
let isForwarding = false;

/** Sends everything that is logged outside a program to standard error too, until the returned function is called. */
export function divertLogs(): () => void {
  divertsAll = true;
  return () => {
    divertsAll = false;
  };
}

/** Whether the simulator is writing a program's log line. */
export function isForwardingLog(): boolean {
  return isForwarding;
}

function isLogging(): boolean {
  return !isForwarding && (running.sandbox !== null || divertsAll);
}

/** Returns the number of bytes. */
function forward(data: string | Uint8Array): number {
  running.sandbox?.log.add([typeof data === 'string' ? data : Buffer.from(data).toString()], false);
  return print(data);
}

function print(data: string | Uint8Array): number {
  if (running.sandbox?.isQuiet) return Buffer.byteLength(data);
  isForwarding = true;
  try {
    outsideSandbox(() => process.stderr.write(data));
  } finally {
    isForwarding = false;
  }
  return Buffer.byteLength(data);
}

function identifyFile(target: unknown): string | null {
  try {
    const options = { bigint: true } as const;
    const stats = typeof target === 'number' ? fs.fstatSync(target, options) : fs.statSync(target as string, options);
    return stats.ino === 0n ? null : `${stats.dev}:${stats.ino}`;
  } catch {
    return null;
  }
}

function isStandardDescriptor(target: unknown): boolean {
  return target === standardOutput || target === standardError;
}

/** `target` is a file descriptor, or a path such as /dev/stdout. */
function isStandardStream(target: unknown): boolean {
  if (isStandardDescriptor(target)) return true;
  const file = identifyFile(target);
  return file !== null && (file === identifyFile(standardOutput) || file === identifyFile(standardError));
}

function writePart(data: string | Uint8Array, start?: number | { offset?: number; length?: number }, size?: number) {
  if (typeof data === 'string') return forward(data);
  const { offset = 0, length } = typeof start === 'number' ? { offset: start, length: size } : (start ?? {});
  return forward(data.subarray(offset, offset + (length ?? data.length)));
}

/** Each gets the arguments after the file, and returns the result of the function in `fs`. */
const fileOperations: Readonly<Record<string, AnyFunction>> = {
  open: () => standardError,
  write: writePart,
  writev: (buffers) => forward(Buffer.concat(buffers)),
  writeFile: (data) => void forward(data),
  appendFile: (data) => void forward(data),
  fsync: () => {},
  close: () => {},
};

function patchFileFunction(target: object, name: string, perform: AnyFunction): Patch {
  return wrapFunction(target, name, ([file, ...parameters], real) =>
    isLogging() && isStandardStream(file) ? perform(...parameters) : real(),
  );
}

function withCallback(perform: AnyFunction): AnyFunction {
  return (...parameters) => {
    const callback = typeof parameters.at(-1) === 'function' ? parameters.pop() : () => {};
    process.nextTick(callback, null, perform(...parameters), parameters[0]);
  };
}

/** For `write` and `_write`, whose last argument may be a callback. */
function patchStream(target: object, name: string, isStandard = (_stream: fs.WriteStream) => true): Patch {
  return wrapFunction(target, name, (parameters, real, stream) => {
    if (!isLogging() || !isStandard(stream)) return real();
    forward(parameters[0]);
    const callback = parameters.at(-1);
    if (typeof callback === 'function') process.nextTick(callback);
    return true;
  });
}

/** A test runner gives `console` streams of its own, to which some loggers write. */
const consoleStreams: object[] = ['_stdout', '_stderr'].flatMap((name) => Reflect.get(console, name) ?? []);
const streams = new Set([process.stdout, process.stderr, ...consoleStreams]);

/** Apply them after the guards, so that they run first. */
export const logPatches: readonly Patch[] = [
  ...Object.entries(fileOperations).flatMap(([name, perform]) => [
    patchFileFunction(fs, `${name}Sync`, perform),
    patchFileFunction(fs, name, withCallback(perform)),
  ]),
  ...['writeFile', 'appendFile'].map((name) =>
    patchFileFunction(fs.promises, name, async (data) => void forward(data)),
  ),
  patchStream(fs.WriteStream.prototype, 'write', (stream) =>
    isStandardStream(Reflect.get(stream, 'fd') ?? stream.path),
  ),
  // A saved reference to `write` still calls `_write`.
  ...[...streams].flatMap((stream) => [patchStream(stream, 'write'), patchStream(stream, '_write')]),
];

export const consolePatches: readonly Patch[] = ['log', 'info', 'debug', 'warn', 'error'].map((name) =>
  patchFunction(console, name, (sandbox, values) => {
    sandbox.log.add(values, name === 'error');
    if (!sandbox.isQuiet) print(`${format(...values)}\n`);
  }),
);
