import { closeSync, fstatSync, openSync, readSync } from 'node:fs';

/**
 * Reads up to `bytes` bytes from the start or end of a command's output file. Returns an empty string if the file is
 * missing.
 */
export function readOutput(path: string, part: 'start' | 'end', bytes: number): string {
  let file: number;
  try {
    file = openSync(path, 'r');
  } catch {
    return '';
  }
  const { size } = fstatSync(file);
  const buffer = Buffer.alloc(Math.min(size, bytes));
  const length = readSync(file, buffer, 0, buffer.length, part === 'start' ? 0 : size - buffer.length);
  closeSync(file);
  return buffer.toString('utf8', 0, length);
}
