// Sorts the imports of PGlite's module by what a replay must do with them.

import { EngineBroken } from '../database.ts';
import type { Memory, Range } from './memory.ts';
import type { SystemCall } from './recording.ts';

/** These depend only on the backend's memory, or give the same result every time. A replay calls them again. */
const repeatableImports =
  /^(?:invoke_\w+|[gs]etTempRet0|exit|proc_exit|environ_\w+|__assert_fail|__call_sighandler|_(?:abort|dlopen|dlsym|gmtime|localtime|setitimer|tzset)_js|_?emscripten_(?:get_heap_max|resize_heap|throw_longjmp|runtime_keepalive_clear))$/;

/** These write no memory. */
const importsWithoutOutput =
  /^(?:emscripten_(?:date|get)_now|fd_(?:close|sync)|_munmap_js|__syscall_(?:chdir|f?chmod|dup3?|faccessat|fadvise64|fallocate|fcntl64|fdatasync|f?truncate64|gete?[gu]id32|(?:link|mkdir|open|rename|symlink|unlink|utimens)at|rmdir|umask))$/;

const wordBytes = 4;
/** A `struct iovec` has the address and the length of a buffer. */
const iovecBytes = 2 * wordBytes;
const statBytes = 96;
const mmapAlignment = 65_536;

/** For a call that writes one value: the index of the argument that points to it, and its size. */
const fixedOutputs: Readonly<Record<string, { readonly argument: number; readonly bytes: number }>> = {
  clock_time_get: { argument: 2, bytes: 8 },
  fd_fdstat_get: { argument: 1, bytes: 24 },
  fd_pwrite: { argument: 4, bytes: 4 },
  fd_seek: { argument: 3, bytes: 8 },
  fd_write: { argument: 3, bytes: 4 },
  __syscall_fstat64: { argument: 1, bytes: statBytes },
  __syscall_lstat64: { argument: 1, bytes: statBytes },
  __syscall_newfstatat: { argument: 2, bytes: statBytes },
  __syscall_pipe2: { argument: 0, bytes: 8 },
  __syscall_stat64: { argument: 1, bytes: statBytes },
};

/** For a call that fills a buffer: the index of the argument that points to it. The next argument is its size. */
const bufferOutputs: Readonly<Record<string, number>> = {
  random_get: 0,
  __syscall_getcwd: 0,
  __syscall_getdents64: 1,
  __syscall_readlinkat: 2,
};

export function isRepeatable(name: string): boolean {
  return repeatableImports.test(name);
}

/** Null for an import whose effects are not known. A statement that calls one cannot wait afterwards. */
export function describeSystemCall(name: string, memory: () => Memory): Pick<SystemCall, 'output' | 'repeat'> | null {
  const fixedOutput = fixedOutputs[name];
  const bufferArgument = bufferOutputs[name];
  if (fixedOutput) return { output: (args) => [rangeAt(args[fixedOutput.argument], fixedOutput.bytes)] };
  if (bufferArgument !== undefined)
    return { output: (args) => [rangeAt(args[bufferArgument], args[bufferArgument + 1])] };
  if (name === 'fd_read' || name === 'fd_pread') return { output: (args) => readOutput(memory(), args) };
  if (name === '_mmap_js') return describeMmap(memory);
  return importsWithoutOutput.test(name) ? {} : null;
}

export function rangeAt(start = 0, size = 0): Range {
  return [start, start + size];
}

/** The buffers of `readv()`, and the number of bytes read. */
function readOutput(memory: Memory, args: readonly number[]): Range[] {
  const [, vector = 0, count = 0] = args;
  const iovecs = Array.from({ length: count }, (_, index) => vector + iovecBytes * index);
  const buffers = iovecs.map((iovec) => rangeAt(memory.read(iovec), memory.read(iovec + wordBytes)));
  return [...buffers, rangeAt(args.at(-1), wordBytes)];
}

/** Emscripten maps a file by copying it to the heap. ICU reads its data that way. */
function describeMmap(memory: () => Memory): Pick<SystemCall, 'output' | 'repeat'> {
  const alignedSize = (length: number) => Math.ceil(length / mmapAlignment) * mmapAlignment;
  return {
    output([length = 0, _protection, _flags, _descriptor, _offset, allocated, address = 0], result) {
      if (result !== 0) return [];
      return [
        rangeAt(allocated, wordBytes),
        rangeAt(address, wordBytes),
        rangeAt(memory().read(address), alignedSize(length)),
      ];
    },
    repeat([length = 0], result) {
      if (result === 0 && memory().call('emscripten_builtin_memalign', mmapAlignment, alignedSize(length)) === 0)
        throw new EngineBroken('a replay ran out of memory');
    },
  };
}
