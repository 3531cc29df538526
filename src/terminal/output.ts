import {
  chmodSync,
  closeSync,
  existsSync,
  fchmodSync,
  lstatSync,
  openSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, isAbsolute, join, resolve, sep } from 'node:path';
import { commonMessages, fileErrorText } from '../common/messages/common-messages.ts';
import { UsageError } from '../common/model/errors.ts';
import { escapeCiCommands, escapeControlChars } from '../common/text/visible.ts';
import { cliMessages } from './messages/cli-messages.ts';

/** The destination of a command's result: stdout or a file. */
export interface Output<Chunk = string> {
  write(chunk: Chunk): void;
  /** Flushes everything written so far. @throws UsageError if writing fails. */
  finish(): Promise<void>;
  /** Releases the output and removes a partly written file. Safe to call after `finish`. */
  abandon(): void;
}

/**
 * Wraps stdout as an `Output`. CI workflow commands are escaped by default, because stdout may be a CI log. A closed
 * pipe, as with `| head -1`, is not an error.
 */
export function standardOutput(stream: NodeJS.WriteStream, sanitize = escapeCiCommands): Output {
  let failure: NodeJS.ErrnoException | null = null;
  const onError = (error: NodeJS.ErrnoException) => {
    failure = error;
  };
  stream.on('error', onError);
  return {
    write: (text) => {
      if (!failure) stream.write(sanitize(text));
    },
    finish: async () => {
      if (!failure) await new Promise<void>((resolve) => stream.write('', () => resolve()));
      // A stream emits a write error after the write's callback.
      await new Promise((resolve) => setImmediate(resolve));
      stream.off('error', onError);
      if (failure && failure.code !== 'EPIPE') {
        throw new UsageError(cliMessages().cannotWriteStdout(fileErrorText(failure)));
      }
    },
    abandon: () => void stream.off('error', onError),
  };
}

/** Keeps the names of temporary files unique within a folder. */
let tempFileCount = 0;
const ownerWriteBit = 0o200;

/**
 * Writes a file atomically, through a temporary file and a rename. A device or a pipe is written directly. It replaces
 * any file: for a path that the user names, use `openNamedOutput`.
 * @throws UsageError at once if the path is not writable.
 */
export function fileOutput(path: string): Output<string | Uint8Array> {
  const { file: destination, stream } = withWriteError(path, () => resolveDestination(path));
  if (stream) return streamOutput(process[stream]);
  const isDirect = destination === null;
  const target = destination === null ? path : newTempPath(dirname(destination));
  const open = () => openSync(target, isDirect ? 'a' : 'wx');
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
        if (destination === null) return;
        // Windows cannot rename over a read-only file. The new file already has the original mode.
        const isReadOnly = mode !== undefined && (mode & ownerWriteBit) === 0;
        if (process.platform === 'win32' && isReadOnly) chmodSync(destination, 0o666);
        renameSync(target, destination);
      });
    },
    abandon,
  };
}

function newTempPath(folder: string): string {
  tempFileCount++;
  return join(folder, `.inbox-sim-${process.pid}-${tempFileCount}.part`);
}

function writeAll(descriptor: number, bytes: Buffer): void {
  let offset = 0;
  while (offset < bytes.length) offset += writeSync(descriptor, bytes, offset);
}

/** Buffers the text and writes it all at once, after the command's other output to that stream. */
function streamOutput(stream: NodeJS.WriteStream): Output<string | Uint8Array> {
  const { write, finish, abandon } = standardOutput(stream, (text) => text);
  const chunks: Buffer[] = [];
  return {
    write: (chunk) => void chunks.push(Buffer.from(chunk)),
    finish: () => {
      write(Buffer.concat(chunks).toString());
      return finish();
    },
    abandon,
  };
}

/** Matches a path such as `/dev/stdout` or `/proc/self/fd/3`, and captures the `stdout` or `fd/3`. */
const descriptorPathPattern = /^\/(?:dev|proc\/self)\/(stdout|stderr|fd\/\d+)$/;

interface Destination {
  /** The absolute path, and each path that its symlinks lead to. */
  readonly names: readonly string[];
  /** The regular file to replace or create. Null for a device, a pipe or an open descriptor. */
  readonly file: string | null;
  readonly stream?: 'stdout' | 'stderr';
}

/** Follows symlinks, also dangling ones. `/dev/stdout` may lead to a log file, which must not be replaced. */
export function resolveDestination(path: string): Destination {
  // This throws for a cycle of symlinks.
  const stats = statSync(path, { throwIfNoEntry: false });
  const names = [resolve(path)];
  let name = path;
  for (;;) {
    const [, descriptor] = descriptorPathPattern.exec(resolve(name)) ?? [];
    if (descriptor === 'stdout' || descriptor === 'fd/1') return { names, file: null, stream: 'stdout' };
    if (descriptor === 'stderr' || descriptor === 'fd/2') return { names, file: null, stream: 'stderr' };
    if (descriptor !== undefined) return { names, file: null };
    const folder = existsSync(dirname(name)) ? realpathSync.native(dirname(name)) : dirname(name);
    const file = resolve(folder, basename(name));
    names.push(file);
    if (!lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink()) {
      return { names, file: !stats || stats.isFile() ? file : null };
    }
    const target = readlinkSync(file);
    // `join` would drop a `..` that follows a symlink.
    name = isAbsolute(target) ? target : folder + sep + target;
    names.push(resolve(name));
  }
}

export function withWriteError<T>(path: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(commonMessages().cannotWrite(escapeControlChars(path), fileErrorText(error)));
  }
}
