import { BrokenBatch } from '../codec-errors.js';
import { checkSize } from './size-limit.js';

/** Must stay within `limit` before it takes the memory. */
type Unpacker = (packed: Uint8Array, limit: number) => Uint8Array;

/** By the number in a batch's attributes. Each loads its library at the first batch that needs it. */
const formats: Readonly<Record<number, { readonly name: string; load(): Promise<{ unpack: Unpacker }> }>> = {
  1: { name: 'gzip', load: () => import('./gzip.js') },
  2: { name: 'snappy', load: () => import('./snappy.js') },
  3: { name: 'lz4', load: () => import('./lz4.js') },
  4: { name: 'zstd', load: () => import('./zstd.js') },
};
const loaded = new Map<number, Unpacker>();

/** Throws `BrokenBatch`. */
export async function unpack(compression: number, packed: Uint8Array, limit: number): Promise<Uint8Array> {
  if (compression === 0) {
    checkSize(packed.length, limit);
    return packed;
  }
  const format = formats[compression];
  if (format === undefined) throw new BrokenBatch('UNSUPPORTED_COMPRESSION_TYPE', `no compression is ${compression}`);
  const unpacker = loaded.get(compression) ?? (await format.load()).unpack;
  loaded.set(compression, unpacker);
  try {
    return unpacker(packed, limit);
  } catch (error) {
    if (error instanceof BrokenBatch) throw error;
    // The CRC was right, so this is not CORRUPT_MESSAGE, after which a client would send the same bytes again.
    throw new BrokenBatch('INVALID_RECORD', `the records are not valid ${format.name}`);
  }
}

/** For bytes that `unpack` has accepted, so that their library is loaded and their size is within a limit. */
export function unpackAgain(compression: number, packed: Uint8Array): Uint8Array {
  return loaded.get(compression)?.(packed, 2 ** 31 - 1) ?? packed;
}
