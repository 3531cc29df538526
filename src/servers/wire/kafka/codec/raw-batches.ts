// A broker stores a batch exactly as the producer encoded it, compressed or not, and changes only the header.

import { batchHeaderBytes } from '../../../kafka/protocol/batch-size.ts';
import {
  type BatchRecord,
  type EncodedBatch,
  maxTimestampOf,
  type RecordBatch,
} from '../../../kafka/protocol/record-batch.ts';
import { decodeBatches, encodeBatches, flags, headerOffsets, splitBatches } from './batches.ts';
import { unpackSync } from './compression/unpack.ts';
import { crc32c } from './crc32c.ts';
import { decodeRecords } from './records.ts';

/** The raw bytes of a batch that `decodeBatches` accepted. */
class RawBatch implements EncodedBatch {
  readonly bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  readRecords(): readonly BatchRecord[] {
    return splitBatches(this.bytes).flatMap(({ attributes, count, baseTimestamp, bytes }) => {
      const body = unpackSync(attributes & flags.compression, bytes.subarray(batchHeaderBytes));
      return decodeRecords(body, count, (delta) => baseTimestamp + delta, { items: Number.POSITIVE_INFINITY });
    });
  }

  /**
   * Re-encodes a batch. Kafka would reuse the producer's codec; we always recompress with gzip, which every client
   * supports.
   */
  rewrite(batch: RecordBatch): EncodedBatch {
    const isCompressed = splitBatches(this.bytes).some(({ attributes }) => attributes & flags.compression);
    const leaderEpoch = 0;
    return new RawBatch(new Uint8Array(encodeBatches([batch], leaderEpoch, isCompressed)));
  }
}

/**
 * Like `decodeBatches`, but also sets `encoded` on each batch. The bytes are copied, because a view would keep the
 * whole request in memory.
 */
export async function decodeForStorage(bytes: Uint8Array, maxUnpackedBytes: number): Promise<RecordBatch[]> {
  const batches = await decodeBatches(bytes, maxUnpackedBytes);
  const copies = splitBatches(bytes).map((packed) => new RawBatch(new Uint8Array(packed.bytes)));
  return batches.map((batch, index) => ({ ...batch, encoded: copies[index] as RawBatch }));
}

/** Encodes batches for a fetch reply. A batch with `encoded` is copied rather than re-encoded. */
export function encodeStoredBatches(batches: readonly RecordBatch[]): Uint8Array {
  const parts = batches.map((batch) => batch.encoded?.bytes ?? encodeBatches([batch]));
  const output = Buffer.concat(parts);
  let start = 0;
  for (const [index, batch] of batches.entries()) {
    const end = start + (parts[index]?.length ?? 0);
    writeBrokerFields(output.subarray(start, end), batch);
    start = end;
  }
  return output;
}

/** Writes the broker-assigned header fields (`LogValidator`). The CRC does not cover the offset or the epoch. */
function writeBrokerFields(bytes: Buffer, batch: RecordBatch): void {
  bytes.writeBigInt64BE(BigInt(batch.baseOffset));
  bytes.writeInt32BE(batch.leaderEpoch ?? 0, headerOffsets.leaderEpoch);
  const producerAttributes = bytes.readInt16BE(headerOffsets.attributes);
  const attributes =
    batch.timestampType === 'LogAppendTime'
      ? producerAttributes | flags.logAppendTime
      : producerAttributes & ~flags.logAppendTime;
  const maxTimestamp = BigInt.asIntN(64, BigInt(maxTimestampOf(batch)));
  if (attributes === producerAttributes && maxTimestamp === bytes.readBigInt64BE(headerOffsets.maxTimestamp)) return;
  bytes.writeInt16BE(attributes, headerOffsets.attributes);
  bytes.writeBigInt64BE(maxTimestamp, headerOffsets.maxTimestamp);
  bytes.writeInt32BE(crc32c(bytes.subarray(headerOffsets.attributes)), headerOffsets.crc);
}
