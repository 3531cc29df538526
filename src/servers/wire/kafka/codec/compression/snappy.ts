import { snappyUncompressor } from 'hysnappy';
import { ByteReader } from '../byte-reader.ts';
import { checkSize } from './size-limit.ts';

const uncompress = snappyUncompressor();

/**
 * The Java client writes this magic, two version numbers and size-prefixed blocks. librdkafka writes a single raw
 * block.
 */
const xerialMagic = Buffer.from('\x82SNAPPY\0', 'latin1');

export function unpack(packed: Uint8Array, limit: number): Uint8Array {
  let size = 0;
  for (const block of readBlocks(packed)) size += readUncompressedSize(block);
  checkSize(size, limit);
  const unpacked = new Uint8Array(size);
  let offset = 0;
  for (const block of readBlocks(packed)) {
    const part = uncompress(block, readUncompressedSize(block));
    unpacked.set(part, offset);
    offset += part.length;
  }
  return unpacked;
}

function readUncompressedSize(block: Uint8Array): number {
  return new ByteReader(block).unsignedVarint();
}

function* readBlocks(packed: Uint8Array): Generator<Uint8Array> {
  if (!xerialMagic.equals(packed.subarray(0, xerialMagic.length))) return yield packed;
  const reader = new ByteReader(packed);
  const versionFieldBytes = 8;
  reader.skip(xerialMagic.length + versionFieldBytes);
  while (reader.remaining > 0) yield reader.bytes(reader.int32());
}
