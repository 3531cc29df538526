import { gzipSync } from 'node:zlib';
import type { RecordBatch } from '../../../src/servers/kafka/protocol/record-batch.ts';
import { encodeBatches } from '../../../src/servers/wire/kafka/codec/batches.ts';
import { crc32c } from '../../../src/servers/wire/kafka/codec/crc32c.ts';

/** A batch with a change to its bytes, and the right length and CRC. */
export function edited(original: RecordBatch, edit: (bytes: Buffer) => unknown): Uint8Array {
  const copy = Buffer.from(encodeBatches([original]));
  const result = edit(copy);
  const bytes = Buffer.isBuffer(result) ? result : copy;
  bytes.writeInt32BE(bytes.length - 12, 8);
  bytes.writeInt32BE(crc32c(bytes.subarray(21)), 17);
  return bytes;
}

export function gzipped(original: RecordBatch): Uint8Array {
  return edited(original, (bytes) => {
    bytes.writeInt16BE(1, 21);
    return Buffer.concat([bytes.subarray(0, 61), gzipSync(bytes.subarray(61))]);
  });
}
