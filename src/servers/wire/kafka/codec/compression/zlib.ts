// The codecs that Node has.

import { gunzipSync, zstdDecompressSync } from 'node:zlib';
import { checkSize, tooLargeError } from './size-limit.ts';

export const gzip = {
  unpack: (packed: Uint8Array, limit: number) =>
    unpackWithin(limit, (maxOutputLength) => gunzipSync(packed, { maxOutputLength })),
};

export const zstd = {
  unpack: (packed: Uint8Array, limit: number) =>
    unpackWithin(limit, (maxOutputLength) =>
      zstdDecompressSync(packed, { maxOutputLength, rejectGarbageAfterEnd: true }),
    ),
};

function unpackWithin(limit: number, unpack: (maxOutputLength: number) => Uint8Array): Uint8Array {
  // zlib requires an output limit of at least one byte.
  checkSize(1, limit);
  try {
    // Without the copy, a small batch would keep zlib's whole chunk in memory.
    return new Uint8Array(unpack(Math.min(limit, 2 ** 31)));
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE' ? tooLargeError(limit) : error;
  }
}
