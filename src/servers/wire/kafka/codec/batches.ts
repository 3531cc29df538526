// Batches of message format v2 (`DefaultRecordBatch`).

import { gzipSync } from 'node:zlib';
import { batchHeaderBytes } from '../../../kafka/protocol/batch-size.ts';
import {
  type BatchRecord,
  baseTimestampOf,
  isControl,
  maxTimestampOf,
  type RecordBatch,
  toWireRecords,
} from '../../../kafka/protocol/record-batch.ts';
import { ByteReader } from './byte-reader.ts';
import { ByteWriter } from './byte-writer.ts';
import { BrokenBatch, BrokenMessage } from './codec-errors.ts';
import { unpack } from './compression/unpack.ts';
import { crc32c } from './crc32c.ts';
import { decodeRecords, encodeRecords, type ItemBudget } from './records.ts';

/**
 * The maximum number of records and headers per `decodeBatches` call. A seven-byte record can use hundreds of bytes of
 * memory.
 */
export const maxBatchItems = 1_000_000;

/**
 * Byte offsets of the header fields. The batch length is measured from `leaderEpoch`, and the CRC from `attributes`.
 */
export const headerOffsets = { leaderEpoch: 12, magic: 16, crc: 17, attributes: 21, maxTimestamp: 35 };
export const flags = {
  compression: 0x07,
  logAppendTime: 0x08,
  transactional: 0x10,
  control: 0x20,
  deleteHorizon: 0x40,
};

const gzipCompression = 1;
/** The `magic` field of a batch. */
const formatVersion = 2;

/** A batch whose records are not decoded yet. */
export interface PackedBatch extends Omit<RecordBatch, 'records'> {
  readonly crc: number;
  readonly attributes: number;
  readonly baseTimestamp: number;
  readonly maxTimestamp: number;
  readonly count: number;
  /** The whole batch, including its header. */
  readonly bytes: Uint8Array;
}

/**
 * Splits off the complete v2 batches at the start of `bytes` without validating them. A fetch may end in the middle of
 * a batch.
 */
export function splitBatches(bytes: Uint8Array): PackedBatch[] {
  const batches: PackedBatch[] = [];
  const reader = new ByteReader(bytes);
  while (reader.remaining >= batchHeaderBytes && bytes[reader.offset + headerOffsets.magic] === formatVersion) {
    const start = reader.offset;
    const baseOffset = reader.int64();
    const batchLength = reader.int32();
    const end = start + headerOffsets.leaderEpoch + batchLength;
    if (end < start + batchHeaderBytes || end > bytes.length) break;
    reader.offset = start + headerOffsets.crc;
    const crc = reader.int32();
    const attributes = reader.int16();
    batches.push({
      baseOffset,
      crc,
      attributes,
      timestampType: attributes & flags.logAppendTime ? 'LogAppendTime' : 'CreateTime',
      lastOffsetDelta: reader.int32(),
      baseTimestamp: reader.int64(),
      maxTimestamp: reader.int64(),
      producerId: reader.int64(),
      producerEpoch: reader.int16(),
      baseSequence: reader.int32(),
      count: reader.int32(),
      bytes: bytes.subarray(start, end),
    });
    reader.offset = end;
  }
  return batches;
}

/**
 * Decodes and validates batches. `maxUnpackedBytes` limits the total uncompressed size of their records. Keys and
 * values are views of `bytes`, so do not modify it afterwards.
 * @throws BrokenBatch
 */
export async function decodeBatches(bytes: Uint8Array, maxUnpackedBytes: number): Promise<RecordBatch[]> {
  const packedBatches = splitBatches(bytes);
  const completeBytes = packedBatches.reduce((sum, batch) => sum + batch.bytes.length, 0);
  const trailingBytes = bytes.subarray(completeBytes);
  const magic = trailingBytes[headerOffsets.magic];
  const isLegacyFormat = magic === 0 || magic === 1;
  if (isLegacyFormat) throw new BrokenBatch('INVALID_RECORD', `the message format is v${magic}, not v2`);
  if (trailingBytes.length > 0) throw new BrokenBatch('CORRUPT_MESSAGE', 'the records do not end with a whole batch');
  const budget = { bytes: maxUnpackedBytes, items: maxBatchItems };
  const batches: RecordBatch[] = [];
  for (const batch of packedBatches) {
    validateBatch(batch);
    const body = await unpack(
      batch.attributes & flags.compression,
      batch.bytes.subarray(batchHeaderBytes),
      budget.bytes,
    );
    budget.bytes -= body.length;
    const { baseOffset, lastOffsetDelta, timestampType, producerId, producerEpoch, baseSequence } = batch;
    const records = decodeBatchRecords(batch, body, budget);
    batches.push({
      baseOffset,
      lastOffsetDelta,
      timestampType,
      producerId,
      producerEpoch,
      baseSequence,
      records,
      ...((batch.attributes & flags.transactional) !== 0 && { isTransactional: true }),
    });
  }
  return batches;
}

function validateBatch({ bytes, crc, attributes }: PackedBatch): void {
  if (crc32c(bytes.subarray(headerOffsets.attributes)) !== crc)
    throw new BrokenBatch('CORRUPT_MESSAGE', 'the CRC of a batch is wrong');
  if (attributes & flags.control) throw new BrokenBatch('INVALID_RECORD', 'a client may not write control records');
}

function decodeBatchRecords(batch: PackedBatch, bytes: Uint8Array, budget: ItemBudget): BatchRecord[] {
  const { count, baseTimestamp, maxTimestamp, timestampType } = batch;
  const timestampOf = (delta: number) => (timestampType === 'LogAppendTime' ? maxTimestamp : baseTimestamp + delta);
  try {
    return decodeRecords(bytes, count, timestampOf, budget);
  } catch (error) {
    throw error instanceof BrokenMessage ? new BrokenBatch('INVALID_RECORD', error.message) : error;
  }
}

export function encodeBatches(batches: readonly RecordBatch[], leaderEpoch = 0, isGzipped = false): Uint8Array {
  const writer = new ByteWriter();
  for (const batch of batches) {
    const baseTimestamp = baseTimestampOf(batch);
    const wireRecords = toWireRecords(batch);
    const uncompressed = encodeRecords(wireRecords, baseTimestamp);
    const records = isGzipped ? gzipSync(uncompressed) : uncompressed;
    const start = writer.length;
    writer.int64(batch.baseOffset);
    const batchLength = batchHeaderBytes - headerOffsets.leaderEpoch + records.length;
    writer.int32(batchLength);
    writer.int32(leaderEpoch);
    writer.int8(formatVersion);
    writer.int32(0); // The CRC, which is set below.
    writer.int16(encodeAttributes(batch) | (isGzipped ? gzipCompression : 0));
    writer.int32(batch.lastOffsetDelta);
    writer.int64(baseTimestamp);
    writer.int64(maxTimestampOf(batch));
    writer.int64(batch.producerId);
    writer.int16(batch.producerEpoch);
    writer.int32(batch.baseSequence);
    writer.int32(wireRecords.length);
    writer.bytes(records);
    writer.setInt32(start + headerOffsets.crc, crc32c(writer.writtenBytes(start + headerOffsets.attributes)));
  }
  return writer.writtenBytes();
}

function encodeAttributes(batch: RecordBatch): number {
  return (
    (batch.timestampType === 'LogAppendTime' ? flags.logAppendTime : 0) |
    (batch.isTransactional ? flags.transactional : 0) |
    (isControl(batch) ? flags.control : 0) |
    (batch.deleteHorizon === undefined ? 0 : flags.deleteHorizon)
  );
}
