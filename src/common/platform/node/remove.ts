// Use these functions instead of `rmSync`. On Windows with Node 23 to 24.13.0, it does nothing or crashes if the path
// has a non-ASCII character (https://github.com/nodejs/node/issues/61067).

import { lstatSync, readdirSync, rmdirSync, rmSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';

const retryMilliseconds = 100;

/** Deletes a file if it exists. */
export function removeFile(path: string): void {
  try {
    unlinkSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}

/** Like `rm -rf`. Pass `maxRetries` if a process that was just killed may still be using the files. */
export function removeRecursively(path: string, maxRetries = 0): void {
  if (process.platform !== 'win32') {
    rmSync(path, { recursive: true, force: true, maxRetries });
    return;
  }
  for (let attempt = 1; ; attempt++) {
    try {
      removeEntries(path);
      return;
    } catch (error) {
      if (attempt > maxRetries) throw error;
      sleepSync(attempt * retryMilliseconds);
    }
  }
}

function sleepSync(milliseconds: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds);
}

function removeEntries(path: string): void {
  if (lstatSync(path, { throwIfNoEntry: false })?.isDirectory()) {
    for (const name of readdirSync(path)) removeEntries(join(path, name));
    rmdirSync(path);
  } else removeFile(path);
}
