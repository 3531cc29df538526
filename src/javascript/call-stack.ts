// Finds the user's code in a call stack.

import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runInThisContext } from 'node:vm';
import { findOriginalPosition, sourceMaps } from './entry/source-maps.ts';
import { isKafkajsFile } from './kafka/kafkajs-files.ts';
import { running } from './sandbox/sandbox.ts';

/** An ORM can put dozens of frames between the user's code and the driver. */
const maxFrames = 60;
/** Enough to get past the frames of the sandbox. */
const directCallerFrames = 8;
/** Enough to tell the callers of a shared `sleep` function apart. */
const timerOriginFrames = 3;

/** A pool's shorter timers continue work, for example after it has discarded a connection. */
const housekeepingMilliseconds = 1000;

const framePosition = /([^\s(]+):(\d+):(\d+)\)?$/;
const packageName = /.*node_modules\/((?:@[^/]+\/)?[^/]+)/;
const driverFile = /node_modules[\\/]pg(?:-pool|-protocol)?[\\/]/;
const poolFile = /node_modules[\\/](?:pg-pool|tarn)[\\/]/;
/** Such as sequelize-pool. Only for entries, because the replay tokens of functions count those timers. */
const anyPoolFile = /node_modules[\\/](?:[\w-]+-pool|tarn)[\\/]/;

/** Maps a position in the running code to its location in the source. Applying a source map is slow. */
const locations = new Map<string, string>();

function captureStack<Stack>(prepare: typeof Error.prepareStackTrace, limit = maxFrames): Stack {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const holder: { stack?: unknown } = {};
  Error.prepareStackTrace = prepare;
  Error.stackTraceLimit = limit;
  try {
    Error.captureStackTrace(holder, captureStack);
    return holder.stack as Stack;
  } finally {
    Error.prepareStackTrace = prepareStackTrace;
    Error.stackTraceLimit = stackTraceLimit;
  }
}

const keepFrames = (_error: Error, frames: NodeJS.CallSite[]) => frames;

/** `src/javascript` or `dist/node`. This file must stay at the top of `src/javascript`, so that the folder covers the others. */
const ownFolder = dirname(captureStack<NodeJS.CallSite[]>(keepFrames)[0]?.getFileName() ?? '');
/** With source maps, the simulator's frames have the names of its source files. A user may have a `src/javascript` too. */
const ownSourceFolder = join(
  ownFolder.startsWith('file:') ? fileURLToPath(ownFolder) : ownFolder,
  '../../src/javascript',
);

export function findPackageName(file: string): string | null {
  return packageName.exec(file.replaceAll('\\', '/'))?.[1] ?? null;
}

export function isSimulatorFile(file: string): boolean {
  return file.startsWith(ownFolder);
}

function isForeign(file: string): boolean {
  return file !== '' && !file.startsWith('node:') && !isSimulatorFile(file);
}

function isUserFile(file: string): boolean {
  return isForeign(file) && !file.includes('node_modules');
}

/** The index of the first file of the user, or else of a library other than the driver; -1 if there is none. */
function findCaller(files: readonly string[]): number {
  const userIndex = files.findIndex(isUserFile);
  return userIndex >= 0 ? userIndex : files.findIndex((file) => isForeign(file) && !driverFile.test(file));
}

function describeFrame(frame: NodeJS.CallSite): string {
  return `${frame.getFileName()}:${frame.getLineNumber()}:${frame.getColumnNumber()}`;
}

function listFrameLines(stack: unknown): string[] {
  return String(stack)
    .split('\n')
    .filter((line) => /^\s+at /.test(line));
}

function toLocation(frameLine: string): string | null {
  const [, pathEnd, row, column] = framePosition.exec(frameLine) ?? [];
  if (!pathEnd) return null;
  // The path may have spaces.
  const path = [...sourceMaps.keys()].find((mapped) => frameLine.includes(`${mapped}:`)) ?? pathEnd;
  return formatLocation(path, Number(row), Number(column));
}

function formatLocation(path: string, row: number, column: number): string {
  const { file, line } = findOriginalPosition({ file: path, line: row, column });
  const library = findPackageName(file);
  return `${library ? `${library}/` : ''}${basename(file).replace(/\?.*/, '')}:${line}`;
}

/** Returns the caller's location, such as `billing.ts:14`. */
export function locateCaller(): string | null {
  const frames = captureStack<NodeJS.CallSite[]>(keepFrames);
  const index = findCaller(frames.map((frame) => frame.getFileName() ?? ''));
  const frame = frames[index];
  if (!frame) return null;
  const path = frame.getFileName() ?? '';
  if (sourceMaps.has(path)) return formatLocation(path, frame.getLineNumber() ?? 1, frame.getColumnNumber() ?? 1);
  const position = describeFrame(frame);
  const known = locations.get(position);
  if (known) return known;
  // Node and test runners apply source maps only when they format a stack.
  // A library's source map may point outside its package.
  const formattedLine = position.includes('node_modules')
    ? ''
    : listFrameLines(captureStack(Error.prepareStackTrace))[index];
  const location = toLocation(formattedLine ?? '') ?? toLocation(position);
  if (location) locations.set(position, location);
  return location;
}

/** A test runner may keep a script's source map to itself, so this lets it format a stack that starts at the position. */
export function locatePosition(url: string, lineOffset: number, columnOffset: number): string | null {
  const filename = url.startsWith('file:') ? fileURLToPath(url) : url;
  const error: Error = runInThisContext('new Error()', { filename, lineOffset, columnOffset });
  return toLocation(listFrameLines(error.stack)[0] ?? '');
}

/** The paths or URLs of the user's files in the stack. */
export function listUserFiles(): string[] {
  return listCallerFiles().filter((file) => !file.includes('node_modules'));
}

/** Only the location of a library has a folder. */
export function isUserLocation(location: string | null): boolean {
  return location !== null && !location.includes('/');
}

/** Whether the nearest code outside the simulator and the driver belongs to a package. */
export function isCalledByLibrary(): boolean {
  return (
    listCallerFiles()
      .find((file) => !driverFile.test(file))
      ?.includes('node_modules') ?? false
  );
}

/** The nearest frame outside the simulator and Node, if it is close. */
export function findDirectCaller(): { readonly file: string; readonly functionName: string | null } {
  const frames = captureStack<NodeJS.CallSite[]>(keepFrames, directCallerFrames);
  const caller = frames.find((frame) => isForeign(frame.getFileName() ?? ''));
  return { file: caller?.getFileName() ?? '', functionName: caller?.getFunctionName() ?? null };
}

/** Whether the nearest code outside the simulator is that of kafkajs or the driver. */
export function isCalledByClient(): boolean {
  const { file } = findDirectCaller();
  return isKafkajsFile(file, 'any') || driverFile.test(file);
}

export function isCalledByDriver(): boolean {
  return driverFile.test(findDirectCaller().file);
}

/** Identifies the user's nearest code, and the code that has called it. */
export function identifyUserCallers(): string {
  return captureStack<NodeJS.CallSite[]>(keepFrames)
    .filter((frame) => isUserFile(frame.getFileName() ?? ''))
    .slice(0, 2)
    .map(describeFrame)
    .join();
}

/** The files of packages and of the user in the stack, from the nearest. */
export function listCallerFiles(): string[] {
  return captureStack<NodeJS.CallSite[]>(keepFrames)
    .map((frame) => frame.getFileName() ?? '')
    .filter(isForeign);
}

function isOwnFrame(frameLine: string): boolean {
  return frameLine.includes(ownSourceFolder) || findPackageName(frameLine) === 'inbox-sim';
}

/** Returns the location in the user's code at which an error was created. */
export function locateError(error: unknown): string | null {
  const lines = error instanceof Error ? listFrameLines(error.stack) : [];
  const files = lines.map((line) => framePosition.exec(line)?.[1] ?? '');
  const caller = lines[findCaller(files.map((file, index) => (isOwnFrame(lines[index] ?? '') ? '' : file)))];
  return caller ? toLocation(caller) : null;
}

/** See `VirtualTimer.origin`. */
export function identifyTimerOrigin(delay: unknown): string | null {
  const frames = captureStack<NodeJS.CallSite[]>(keepFrames).filter((frame) => isForeign(frame.getFileName() ?? ''));
  const file = frames[0]?.getFileName() ?? '';
  const isPool = (running.sandbox?.isEntry ? anyPoolFile : poolFile).test(file);
  if (isKafkajsFile(file, 'network') || (Number(delay) >= housekeepingMilliseconds && isPool)) return null;
  return frames
    .filter((frame) => !frame.isAsync())
    .slice(0, timerOriginFrames)
    .map(describeFrame)
    .join();
}
