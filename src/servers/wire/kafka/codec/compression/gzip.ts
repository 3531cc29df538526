import { gunzipSync } from 'node:zlib';
import { checkSize, tooLargeError } from './size-limit.ts';

export function unpack(packed: Uint8Array, limit: number): Uint8Array {
  // zlib requires an output limit of at least one byte.
  checkSize(1, limit);
  try {
    // Without the copy, a small batch would keep zlib's whole chunk in memory.
    return new Uint8Array(gunzipSync(packed, { maxOutputLength: Math.min(limit, 2 ** 31) }));
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE' ? tooLargeError(limit) : error;
  }
}
