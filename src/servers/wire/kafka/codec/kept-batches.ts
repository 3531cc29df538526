// A broker keeps a batch in the bytes that its producer sent, compressed or not, and changes only the header.

import { batchHeaderBytes } from '../../../kafka/protocol/batch-size.js';
import {
  type BatchRecord,
  type EncodedBatch,
  maxTimestampOf,
  type RecordBatch,
} from '../../../kafka/protocol/record-batch.js';
import { decodeBatches, encodeBatches, flags, packedBatches, starts } from './batches.js';
import { unpackAgain } from './compression/unpack.js';
import { crc32c } from './crc32c.js';
import { decodeRecords } from './records.js';

/** The bytes of a batch that `decodeBatches` has accepted. */
class KeptBatch implements EncodedBatch {
  constructor(readonly bytes: Uint8Array) {}

  readRecords(): readonly BatchRecord[] {
    return packedBatches(this.bytes).flatMap(({ attributes, count, baseTimestamp, bytes }) => {
      const body = unpackAgain(attributes & flags.compression, bytes.subarray(batchHeaderBytes));
      return decodeRecords(body, count, (delta) => baseTimestamp + delta, { items: Number.POSITIVE_INFINITY });
    });
  }

  /** Kafka compresses again as the producer did. Here any compression becomes gzip, which every client reads. */
  rewrite(batch: RecordBatch): EncodedBatch {
    const isCompressed = packedBatches(this.bytes).some(({ attributes }) => attributes & flags.compression);
    return new KeptBatch(new Uint8Array(encodeBatches([batch], 0, isCompressed)));
  }
}

/** Like `decodeBatches`, and each batch gets `encoded`: a copy, since a view would keep the whole request alive. */
export async function decodeToKeep(bytes: Uint8Array, maxUnpackedBytes: number): Promise<RecordBatch[]> {
  const batches = await decodeBatches(bytes, maxUnpackedBytes);
  const copies = packedBatches(bytes).map((packed) => new KeptBatch(new Uint8Array(packed.bytes)));
  return batches.map((batch, index) => ({ ...batch, encoded: copies[index] as KeptBatch }));
}

/** The records of a fetch. A batch with `encoded` costs only a copy. */
export function encodeKept(batches: readonly RecordBatch[]): Uint8Array {
  const parts = batches.map((batch) => batch.encoded?.bytes ?? encodeBatches([batch]));
  const all = Buffer.concat(parts);
  let start = 0;
  for (const [index, batch] of batches.entries()) {
    const end = start + (parts[index]?.length ?? 0);
    stamp(all.subarray(start, end), batch);
    start = end;
  }
  return all;
}

/** Writes what the broker decides into the header (`LogValidator`). The offset and the epoch are outside the CRC. */
function stamp(bytes: Buffer, batch: RecordBatch): void {
  bytes.writeBigInt64BE(BigInt(batch.baseOffset));
  bytes.writeInt32BE(batch.leaderEpoch ?? 0, starts.leaderEpoch);
  const sent = bytes.readInt16BE(starts.attributes);
  const attributes = batch.timestampType === 'LogAppendTime' ? sent | flags.logAppendTime : sent & ~flags.logAppendTime;
  const maxTimestamp = BigInt.asIntN(64, BigInt(maxTimestampOf(batch)));
  if (attributes === sent && maxTimestamp === bytes.readBigInt64BE(starts.maxTimestamp)) return;
  bytes.writeInt16BE(attributes, starts.attributes);
  bytes.writeBigInt64BE(maxTimestamp, starts.maxTimestamp);
  bytes.writeInt32BE(crc32c(bytes.subarray(starts.attributes)), starts.crc);
}
