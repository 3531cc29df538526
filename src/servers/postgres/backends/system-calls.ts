// Sorts the imports of PGlite's module by what a replay must do with them.

import { EngineBroken } from '../database.js';
import type { Memory, Range } from './memory.js';
import type { SystemCall } from './recording.js';

/** These depend only on the backend's memory, or give the same result every time. A replay calls them again. */
const repeatable =
  /^(?:invoke_\w+|[gs]etTempRet0|exit|proc_exit|environ_\w+|__assert_fail|__call_sighandler|_(?:abort|dlopen|dlsym|gmtime|localtime|setitimer|tzset)_js|_?emscripten_(?:get_heap_max|resize_heap|throw_longjmp|runtime_keepalive_clear))$/;

/** These write no memory. */
const withoutOutput =
  /^(?:emscripten_(?:date|get)_now|fd_(?:close|sync)|_munmap_js|__syscall_(?:chdir|f?chmod|dup3?|faccessat|fadvise64|fallocate|fcntl64|fdatasync|f?truncate64|gete?[gu]id32|(?:link|mkdir|open|rename|symlink|unlink|utimens)at|rmdir|umask))$/;

const statBytes = 96;
const mmapAlignment = 65_536;

/** For a call that writes one value: the index of the argument that points to it, and its size. */
const fixedOutputs: Readonly<Record<string, readonly [argument: number, bytes: number]>> = {
  clock_time_get: [2, 8],
  fd_fdstat_get: [1, 24],
  fd_pwrite: [4, 4],
  fd_seek: [3, 8],
  fd_write: [3, 4],
  __syscall_fstat64: [1, statBytes],
  __syscall_lstat64: [1, statBytes],
  __syscall_newfstatat: [2, statBytes],
  __syscall_pipe2: [0, 8],
  __syscall_stat64: [1, statBytes],
};

/** For a call that fills a buffer: the index of the argument that points to it. The next argument is its size. */
const bufferOutputs: Readonly<Record<string, number>> = {
  random_get: 0,
  __syscall_getcwd: 0,
  __syscall_getdents64: 1,
  __syscall_readlinkat: 2,
};

export function isRepeatable(name: string): boolean {
  return repeatable.test(name);
}

/** Null for an import whose effects are not known. A statement that calls one cannot wait afterwards. */
export function describeSystemCall(name: string, memory: () => Memory): Pick<SystemCall, 'output' | 'repeat'> | null {
  const fixed = fixedOutputs[name];
  const buffer = bufferOutputs[name];
  if (fixed) return { output: (args) => [rangeAt(args[fixed[0]], fixed[1])] };
  if (buffer !== undefined) return { output: (args) => [rangeAt(args[buffer], args[buffer + 1])] };
  if (name === 'fd_read' || name === 'fd_pread') return { output: (args) => readOutput(memory(), args) };
  if (name === '_mmap_js') return describeMmap(memory);
  return withoutOutput.test(name) ? {} : null;
}

export function rangeAt(start = 0, size = 0): Range {
  return [start, start + size];
}

/** The buffers of `readv()`, and the number of bytes read. */
function readOutput(memory: Memory, args: readonly number[]): Range[] {
  const [, vector = 0, count = 0] = args;
  const buffers = Array.from({ length: count }, (_, index) => vector + 8 * index);
  return [...buffers.map((entry) => rangeAt(memory.read(entry), memory.read(entry + 4))), rangeAt(args.at(-1), 4)];
}

/** Emscripten maps a file by copying it to the heap. ICU reads its data that way. */
function describeMmap(memory: () => Memory): Pick<SystemCall, 'output' | 'repeat'> {
  const sizeOf = (length: number) => Math.ceil(length / mmapAlignment) * mmapAlignment;
  return {
    output([length = 0, , , , , allocated, address = 0], result) {
      if (result !== 0) return [];
      return [rangeAt(allocated, 4), rangeAt(address, 4), rangeAt(memory().read(address), sizeOf(length))];
    },
    repeat([length = 0], result) {
      if (result === 0 && memory().call('emscripten_builtin_memalign', mmapAlignment, sizeOf(length)) === 0)
        throw new EngineBroken('a replay ran out of memory');
    },
  };
}
