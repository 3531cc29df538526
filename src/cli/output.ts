import {
  closeSync,
  existsSync,
  fchmodSync,
  openSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { UsageError } from '../app/errors.js';
import { fileErrorText, words } from '../app/words.js';
import { escapeCiCommands, visible } from '../report/text/visible.js';

/** The destination of a command's result: stdout or a file. */
export interface Output<Chunk = string> {
  write(chunk: Chunk): void;
  /** Flushes everything written so far. @throws UsageError if writing fails. */
  finish(): Promise<void>;
  /** Releases the output and removes a partly written file. Safe to call after `finish`. */
  abandon(): void;
}

/**
 * By default it escapes CI workflow commands, because stdout may be a CI log. A closed pipe, as with `| head -1`, is
 * not an error.
 */
export function standardOutput(stream: NodeJS.WriteStream, sanitise = escapeCiCommands): Output {
  let failure: NodeJS.ErrnoException | null = null;
  const onError = (error: NodeJS.ErrnoException) => {
    failure = error;
  };
  stream.on('error', onError);
  return {
    write: (text) => {
      if (!failure) stream.write(sanitise(text));
    },
    finish: async () => {
      if (!failure) await new Promise<void>((resolve) => stream.write('', () => resolve()));
      // A stream emits a write error after the write's callback.
      await new Promise((resolve) => setImmediate(resolve));
      stream.off('error', onError);
      if (failure && failure.code !== 'EPIPE') {
        throw new UsageError(words().cannotWriteStdout(fileErrorText(failure)));
      }
    },
    abandon: () => void stream.off('error', onError),
  };
}

/** Keeps the names of temporary files unique within a folder. */
let tempFileCount = 0;

/**
 * Writes a file atomically, through a temporary file and a rename. A device or a pipe is written directly.
 * @throws UsageError at once if the path is not writable or is one of `inputs`.
 */
export function fileOutput(path: string, inputs: readonly string[] = []): Output<string | Uint8Array> {
  const destination = resolveRegularFile(path);
  const isInput = (input: string) => existsSync(input) && realpathSync(input) === destination;
  if (destination !== null && existsSync(destination) && inputs.some(isInput)) {
    throw new UsageError(words().outIsScenario(visible(path)));
  }
  const isDirect = destination === null;
  const target =
    destination === null ? path : join(dirname(destination), `.inbox-sim-${process.pid}-${++tempFileCount}.part`);
  const open = () => openSync(target, isDirect ? 'w' : 'wx');
  let descriptor: number | null = withWriteError(path, open);
  const close = () => {
    if (descriptor !== null) closeSync(descriptor);
    descriptor = null;
  };
  const abandon = () => {
    close();
    if (!isDirect) rmSync(target, { force: true });
  };
  // The temporary file was opened only to test write access. Remove it now, so that a signal leaves nothing behind;
  // `finish` creates it again.
  if (!isDirect) abandon();
  const chunks: Buffer[] = [];
  return {
    write: (chunk) => void chunks.push(Buffer.from(chunk)),
    finish: async () => {
      withWriteError(path, () => {
        descriptor ??= open();
        const mode = destination === null ? undefined : statSync(destination, { throwIfNoEntry: false })?.mode;
        if (mode !== undefined) fchmodSync(descriptor, mode & 0o777);
        writeAll(descriptor, Buffer.concat(chunks));
        close();
        if (destination !== null) renameSync(target, destination);
      });
    },
    abandon,
  };
}

function writeAll(descriptor: number, bytes: Buffer): void {
  for (let written = 0; written < bytes.length; ) written += writeSync(descriptor, bytes, written);
}

/** Follows symlinks. Returns null for a special file, such as a device. */
function resolveRegularFile(path: string): string | null {
  const stats = withWriteError(path, () => statSync(path, { throwIfNoEntry: false }));
  if (stats?.isDirectory()) throw new UsageError(words().outIsFolder(visible(path)));
  if (!stats) return path;
  return stats.isFile() ? realpathSync(path) : null;
}

export function withWriteError<T>(path: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw new UsageError(words().cannotWrite(visible(path), fileErrorText(error)));
  }
}
