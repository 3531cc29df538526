import type { NewRecord } from '../model/record.js';

/** The header of a batch in message format v2 (`DefaultRecordBatch.RECORD_BATCH_OVERHEAD`). */
const batchHeaderBytes = 61;

/** The size of a signed varint: zigzag-encoded, seven bits per byte (`ByteUtils.sizeOfVarint`). */
function varintBytes(value: number): number {
  let rest = value >= 0 ? value * 2 : -value * 2 - 1;
  let bytes = 1;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes++;
  return bytes;
}

/** The size of a length-prefixed string. Null is encoded as the length -1. */
function fieldBytes(text: string | null): number {
  if (text === null) return varintBytes(-1);
  const length = new TextEncoder().encode(text).length;
  return varintBytes(length) + length;
}

/**
 * The size on disk of an uncompressed batch with only this record: the batch header plus `DefaultRecord.sizeInBytes`
 * with offset and timestamp deltas of 0. `segment.bytes` and `retention.bytes` count this size.
 */
export function recordBatchBytes(record: Pick<NewRecord, 'key' | 'value' | 'headers'>): number {
  const attributesAndDeltas = 3;
  const headers = record.headers.reduce((sum, [name, value]) => sum + fieldBytes(name) + fieldBytes(value), 0);
  const body =
    attributesAndDeltas +
    fieldBytes(record.key) +
    fieldBytes(record.value) +
    varintBytes(record.headers.length) +
    headers;
  return batchHeaderBytes + varintBytes(body) + body;
}
