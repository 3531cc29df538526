import { type BatchRecord, baseTimestampOf, type RecordBatch, toWireRecords } from './record-batch.ts';
import { textToBytes } from './record-text.ts';

/** The header of a batch in message format v2 (`DefaultRecordBatch.RECORD_BATCH_OVERHEAD`). */
export const batchHeaderBytes = 61;

/** The size of a signed varint: zigzag-encoded, seven bits per byte (`ByteUtils.sizeOfVarint`). */
function varintBytes(value: number): number {
  const zigzag = value >= 0 ? value * 2 : -value * 2 - 1;
  let bytes = 1;
  for (let rest = zigzag; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes++;
  return bytes;
}

/** The size of a length-prefixed field. Null is encoded as the length -1. */
function fieldBytes(field: Uint8Array | null): number {
  return field === null ? varintBytes(-1) : varintBytes(field.length) + field.length;
}

/** `DefaultRecord.sizeInBytes`. */
function recordBytes({ offsetDelta, timestamp, key, value, headers }: BatchRecord, baseTimestamp: number): number {
  const attributesAndDeltas = 1 + varintBytes(offsetDelta) + varintBytes(timestamp - baseTimestamp);
  const headerBytes = headers.reduce(
    (sum, header) => sum + fieldBytes(textToBytes(header.key)) + fieldBytes(header.value),
    0,
  );
  const body = attributesAndDeltas + fieldBytes(key) + fieldBytes(value) + varintBytes(headers.length) + headerBytes;
  return varintBytes(body) + body;
}

/** The size of the batch on disk and on the wire. `segment.bytes`, `retention.bytes` and a fetch count this size. */
export function batchBytes(batch: RecordBatch): number {
  if (batch.encoded) return batch.encoded.bytes.length;
  const baseTimestamp = baseTimestampOf(batch);
  return toWireRecords(batch).reduce((sum, record) => sum + recordBytes(record, baseTimestamp), batchHeaderBytes);
}
