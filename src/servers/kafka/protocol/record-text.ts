// The broker stores bytes. Scenarios, programs and the trace use text.

import type { Instant } from '../../../common/base/time.ts';
import type { LogRecord, NewRecord } from '../../../common/model/record.ts';
import { type BatchIdentity, type BatchRecord, noProducer, type RecordBatch } from './record-batch.ts';

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

export function textToBytes(text: string): Uint8Array {
  return encoder.encode(text);
}

/** Bytes that are not UTF-8 become `\x` and hexadecimal digits, as PostgreSQL prints a bytea. */
export function bytesToText(bytes: Uint8Array): string {
  try {
    return decoder.decode(bytes);
  } catch {
    return `\\x${bytesToHex(bytes)}`;
  }
}

export function bytesToHex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Creates a batch with a single record. */
export function createBatch(
  { key, value, headers }: Pick<NewRecord, 'key' | 'value' | 'headers'>,
  timestamp: Instant,
  { producerId, producerEpoch, baseSequence }: BatchIdentity = noProducer,
): RecordBatch {
  const encode = (text: string | null) => (text === null ? null : textToBytes(text));
  const record: BatchRecord = {
    offsetDelta: 0,
    timestamp,
    key: encode(key),
    value: encode(value),
    headers: headers.map(([name, text]) => ({ key: name, value: encode(text) })),
  };
  const records = [record];
  return {
    baseOffset: 0,
    lastOffsetDelta: 0,
    timestampType: 'CreateTime',
    producerId,
    producerEpoch,
    baseSequence,
    records,
  };
}

export function toLogRecord(topic: string, partition: number, batch: RecordBatch, record: BatchRecord): LogRecord {
  return {
    topic,
    partition,
    offset: batch.baseOffset + record.offsetDelta,
    key: record.key && bytesToText(record.key),
    value: record.value && bytesToText(record.value),
    headers: record.headers.map(({ key, value }) => [key, value && bytesToText(value)]),
    timestamp: record.timestamp,
  };
}
