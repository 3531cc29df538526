import { BrokenBatch } from '../codec-errors.ts';
import { checkSize } from './size-limit.ts';

/** Implementations must check `limit` before allocating memory. */
type Unpacker = (packed: Uint8Array, limit: number) => Uint8Array;

/** The codecs, keyed by the compression type in the batch attributes. Each loads its library on first use. */
const formats: Readonly<Record<number, { readonly name: string; load(): Promise<{ unpack: Unpacker }> }>> = {
  1: { name: 'gzip', load: async () => (await import('./zlib.ts')).gzip },
  2: { name: 'snappy', load: () => import('./snappy.ts') },
  3: { name: 'lz4', load: () => import('./lz4.ts') },
  4: { name: 'zstd', load: async () => (await import('./zlib.ts')).zstd },
};
const loadedUnpackers = new Map<number, Unpacker>();

/** @throws BrokenBatch */
export async function unpack(compression: number, packed: Uint8Array, limit: number): Promise<Uint8Array> {
  if (compression === 0) {
    checkSize(packed.length, limit);
    return packed;
  }
  const format = formats[compression];
  if (format === undefined) throw new BrokenBatch('UNSUPPORTED_COMPRESSION_TYPE', `no compression is ${compression}`);
  const unpacker = loadedUnpackers.get(compression) ?? (await format.load()).unpack;
  loadedUnpackers.set(compression, unpacker);
  try {
    return unpacker(packed, limit);
  } catch (error) {
    if (error instanceof BrokenBatch) throw error;
    // The CRC matched, so do not use CORRUPT_MESSAGE: the client would retry with the same bytes.
    throw new BrokenBatch('INVALID_RECORD', `the records are not valid ${format.name}`);
  }
}

/**
 * Decompresses synchronously. Use only for bytes that `unpack` already accepted, so that the library is loaded and the
 * size is checked.
 */
export function unpackSync(compression: number, packed: Uint8Array): Uint8Array {
  const unpacker = loadedUnpackers.get(compression);
  const noLimit = 2 ** 31 - 1;
  return unpacker ? unpacker(packed, noLimit) : packed;
}
