// The library validates neither sizes nor match distances, so each block is checked here first.

import { decompressBlock } from 'lz4js';
import { ByteReader } from '../byte-reader.js';
import { BrokenMessage } from '../codec-errors.js';
import { checkSize } from './size-limit.js';

const magic = 0x184d2204;
const flags = { version: 0xc0, blockChecksum: 0x10, contentSize: 0x08, dictionary: 0x01 };

export function unpack(packed: Uint8Array, limit: number): Uint8Array {
  let size = 0;
  for (const { bytes, isUncompressed } of readBlocks(packed))
    size = isUncompressed ? size + bytes.length : findDecompressedEnd(bytes, size);
  checkSize(size, limit);
  const unpacked = new Uint8Array(size);
  let at = 0;
  for (const { bytes, isUncompressed } of readBlocks(packed)) {
    if (isUncompressed) unpacked.set(bytes, at);
    at = isUncompressed ? at + bytes.length : decompressBlock(bytes, unpacked, 0, bytes.length, at);
  }
  return unpacked;
}

/** Yields the blocks of a frame. Checksums are skipped, because the batch CRC covers the same bytes. */
function* readBlocks(frame: Uint8Array): Generator<{ readonly bytes: Uint8Array; readonly isUncompressed: boolean }> {
  const reader = new ByteReader(frame);
  if (reader.littleEndian(4) !== magic) throw new BrokenMessage('not a frame');
  const descriptor = reader.uint8();
  if ((descriptor & (flags.version | flags.dictionary)) !== 0x40) throw new BrokenMessage('an unknown kind of frame');
  reader.skip(descriptor & flags.contentSize ? 10 : 2);
  for (let head = reader.littleEndian(4); head !== 0; head = reader.littleEndian(4)) {
    yield { bytes: reader.bytes(head & 0x7fffffff), isUncompressed: head >= 2 ** 31 };
    if (descriptor & flags.blockChecksum) reader.skip(4);
  }
}

/** Returns the end offset of a block's decompressed output, given its `start` offset. */
function findDecompressedEnd(block: Uint8Array, start: number): number {
  const reader = new ByteReader(block);
  let end = start;
  for (;;) {
    const token = reader.uint8();
    const literals = readLength(token >> 4, reader);
    reader.skip(literals);
    end += literals;
    if (reader.remaining === 0) return end;
    const distance = reader.littleEndian(2);
    if (distance === 0 || distance > end) throw new BrokenMessage('a match starts outside the output');
    end += 4 + readLength(token & 0x0f, reader);
  }
}

function readLength(nibble: number, reader: ByteReader): number {
  let length = nibble;
  for (let shouldContinue = nibble === 0x0f; shouldContinue; ) {
    const byte = reader.uint8();
    length += byte;
    shouldContinue = byte === 0xff;
  }
  return length;
}
