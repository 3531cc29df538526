import { ZSTDDecoder } from 'zstddec';
import { ByteReader } from '../byte-reader.ts';
import { BrokenMessage } from '../codec-errors.ts';
import { checkSize } from './size-limit.ts';

const decoder = new ZSTDDecoder();

const magic = 0xfd2fb528;
const flags = { singleSegment: 0x20, checksum: 0x04, dictionaryId: 0x03 };
const blockTypes = { repeatedByte: 1, compressed: 2 };
const dictionaryIdBytesByFlag = [0, 1, 2, 4];
const maxBlockBytes = 128 * 1024;

/** A top-level `await` would not work in the CommonJS bundle. */
export async function initialize(): Promise<{ unpack: typeof unpack }> {
  await decoder.init();
  return { unpack };
}

function unpack(packed: Uint8Array, limit: number): Uint8Array {
  const reader = new ByteReader(packed);
  let maxSize = 0;
  while (reader.remaining > 0) maxSize += readMaxFrameSize(reader);
  // The library never exceeds the given output size. It returns no bytes if that size is too small or the data is
  // corrupt.
  const outputBytes = Math.min(maxSize, limit);
  const unpacked = outputBytes > 0 ? decoder.decode(packed, outputBytes) : new Uint8Array();
  if (unpacked.length > 0) return unpacked;
  checkSize(maxSize, limit);
  throw new BrokenMessage('the frames are empty');
}

/** Returns an upper bound for a frame's decompressed size (RFC 8878, 3.1.1). The Java client omits the content size. */
function readMaxFrameSize(reader: ByteReader): number {
  if (reader.littleEndian(4) !== magic) throw new BrokenMessage('not a frame');
  const descriptor = reader.uint8();
  const isSingleSegment = (descriptor & flags.singleSegment) !== 0;
  const windowBytes = isSingleSegment ? 0 : 1;
  const dictionaryBytes = dictionaryIdBytesByFlag[descriptor & flags.dictionaryId] ?? 0;
  const sizeFlag = descriptor >> 6;
  const minSizeBytes = isSingleSegment ? 1 : 0;
  const sizeBytes = sizeFlag === 0 ? minSizeBytes : 2 ** sizeFlag;
  reader.skip(windowBytes + dictionaryBytes + sizeBytes);
  let maxSize = 0;
  for (let isLast = false; !isLast;) {
    // From the lowest bit: the last-block flag, two bits of type, and the size.
    const blockHeader = reader.littleEndian(3);
    const type = (blockHeader >> 1) & 3;
    const size = blockHeader >> 3;
    reader.skip(type === blockTypes.repeatedByte ? 1 : size);
    maxSize += type === blockTypes.compressed ? maxBlockBytes : size;
    isLast = (blockHeader & 1) === 1;
  }
  if (descriptor & flags.checksum) reader.skip(4);
  return maxSize;
}
