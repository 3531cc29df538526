// The library validates neither sizes nor match distances, so each block is checked here first.

import { decompressBlock } from 'lz4js';
import { ByteReader } from '../byte-reader.ts';
import { BrokenMessage } from '../codec-errors.ts';
import { checkSize } from './size-limit.ts';

const magic = 0x184d2204;
const flags = { version: 0xc0, blockChecksum: 0x10, contentSize: 0x08, dictionary: 0x01 };
/** The version bits of frame format version 1. */
const supportedVersion = 0x40;
const minMatchBytes = 4;

export function unpack(packed: Uint8Array, limit: number): Uint8Array {
  let size = 0;
  for (const { bytes, isUncompressed } of readBlocks(packed))
    size = isUncompressed ? size + bytes.length : findDecompressedEnd(bytes, size);
  checkSize(size, limit);
  const unpacked = new Uint8Array(size);
  let offset = 0;
  for (const { bytes, isUncompressed } of readBlocks(packed)) {
    if (isUncompressed) unpacked.set(bytes, offset);
    offset = isUncompressed ? offset + bytes.length : decompressBlock(bytes, unpacked, 0, bytes.length, offset);
  }
  return unpacked;
}

/** Yields the blocks of a frame. Checksums are skipped, because the batch CRC covers the same bytes. */
function* readBlocks(frame: Uint8Array): Generator<{ readonly bytes: Uint8Array; readonly isUncompressed: boolean }> {
  const reader = new ByteReader(frame);
  if (reader.littleEndian(4) !== magic) throw new BrokenMessage('not a frame');
  const descriptor = reader.uint8();
  const hasSupportedVersion = (descriptor & flags.version) === supportedVersion;
  const needsDictionary = (descriptor & flags.dictionary) !== 0;
  if (!hasSupportedVersion || needsDictionary) throw new BrokenMessage('an unknown kind of frame');
  const contentSizeBytes = descriptor & flags.contentSize ? 8 : 0;
  // The block descriptor and the header checksum take one byte each.
  reader.skip(contentSizeBytes + 2);
  for (let blockHeader = reader.littleEndian(4); blockHeader !== 0; blockHeader = reader.littleEndian(4)) {
    // The top bit marks an uncompressed block, and the other bits hold the size.
    yield { bytes: reader.bytes(blockHeader & 0x7fffffff), isUncompressed: blockHeader >= 2 ** 31 };
    if (descriptor & flags.blockChecksum) reader.skip(4);
  }
}

/** Returns the end offset of a block's decompressed output, given its `start` offset. */
function findDecompressedEnd(block: Uint8Array, start: number): number {
  const reader = new ByteReader(block);
  let end = start;
  for (;;) {
    // The token's high nibble is the length of the literals, and its low nibble the length of the match.
    const token = reader.uint8();
    const literalBytes = readLength(token >> 4, reader);
    reader.skip(literalBytes);
    end += literalBytes;
    if (reader.remaining === 0) return end;
    const distance = reader.littleEndian(2);
    if (distance === 0 || distance > end) throw new BrokenMessage('a match starts outside the output');
    end += minMatchBytes + readLength(token & 0x0f, reader);
  }
}

/** A nibble of 15 is followed by bytes to add to it, up to the first one below 255. */
function readLength(nibble: number, reader: ByteReader): number {
  let length = nibble;
  for (let shouldContinue = nibble === 0x0f; shouldContinue;) {
    const byte = reader.uint8();
    length += byte;
    shouldContinue = byte === 0xff;
  }
  return length;
}
