import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { assertDefined } from '../../base/assert.ts';
import type { ParentThread, Platform, Thread, ThreadListener } from '../platform.ts';
import { nodeFiles } from './files.ts';
import { nodeHost } from './host.ts';
import { preloadStringWidth, stringWidth } from './string-width.ts';
import { createHandover, takeOrCompile } from './wasm-handover.ts';

// These modules load on first use, so that a command such as `list` does not pay for them.
const require = createRequire(import.meta.url);
const crypto = (): typeof import('node:crypto') => require('node:crypto');
const threads = (): typeof import('node:worker_threads') => require('node:worker_threads');
const v8 = (): typeof import('node:v8') => require('node:v8');
const zlib = (): typeof import('node:zlib') => require('node:zlib');

export const platform: Platform = {
  host: nodeHost,
  files: nodeFiles,
  isWindows: () => process.platform === 'win32',
  stringWidth,
  preloadStringWidth,
  startThread,
  parentThread,
  reuseWasm: (compile) => takeOrCompile(threads(), compile),
  getEnv: (name) => (Object.hasOwn(process.env, name) ? process.env[name] : undefined),
  pgliteVersion,
  pgliteWasm: () => readPgliteFile('pglite.wasm'),
  pgliteBundle: (name) => zlib().gunzipSync(readPgliteFile(`${name}.tar.gz`)),
  sha256: (text) => crypto().createHash('sha256').update(text, 'utf8').digest('hex'),
  deflate: (text) => zlib().deflateRawSync(text).toString('base64url'),
  inflate: (deflated, maxOutputLength) =>
    zlib().inflateRawSync(Buffer.from(deflated, 'base64url'), { maxOutputLength }).toString(),
  // The result must be a Buffer: ReplyReader passes it on to the parser of `pg`.
  concatBytes: (chunks) => Buffer.concat(chunks),
};

/** Most garbage of PGlite's thread is outside the heap, so a larger young generation would only waste memory. */
const youngGenerationMebibytes = 16;

function startThread(file: URL, data: unknown, listener: ThreadListener): Thread {
  const { Worker } = threads();
  const handover = createHandover(threads());
  const worker = new Worker(file, {
    workerData: { data, handover },
    transferList: handover,
    // Flags of the main thread, such as --input-type, must not apply to the worker.
    execArgv: [],
    resourceLimits: { maxYoungGenerationSizeMb: youngGenerationMebibytes },
  });
  worker.on('message', listener.onMessage).on('error', listener.onError).on('exit', listener.onExit);
  return {
    post: (message) => worker.postMessage(message),
    keepAlive: (keep) => (keep ? worker.ref() : worker.unref()),
    terminate: () => worker.terminate(),
  };
}

const v8FlagsKey = 'inbox-sim:v8-flags';

/**
 * Makes each new thread set these flags, for the whole process, once it has loaded its modules. A changed flag
 * invalidates the code cache of Node's built-in modules, so setting it earlier would slow down the thread's start.
 */
export function setV8FlagsInThreads(flags: string): void {
  threads().setEnvironmentData(v8FlagsKey, flags);
}

async function parentThread(): Promise<ParentThread> {
  const { parentPort, workerData, getEnvironmentData } = threads();
  const flags = getEnvironmentData(v8FlagsKey);
  if (typeof flags === 'string') v8().setFlagsFromString(flags);
  const port = assertDefined(parentPort, 'parent port');
  return {
    data: workerData.data,
    post: (message) => port.postMessage(message),
    onMessage: (listener) => port.on('message', listener),
  };
}

function readPgliteFile(name: string): Buffer {
  return readFileSync(new URL(name, pathToFileURL(require.resolve('@electric-sql/pglite'))));
}

function pgliteVersion(): string {
  let folder = dirname(fileURLToPath(import.meta.resolve('@electric-sql/pglite')));
  while (!existsSync(join(folder, 'package.json'))) folder = dirname(folder);
  return (JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as { version: string }).version;
}
