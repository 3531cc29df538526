// The records inside a batch of message format v2 (`DefaultRecord`).

import type { BatchRecord } from '../../../kafka/protocol/record-batch.ts';
import { ByteReader } from './byte-reader.ts';
import { ByteWriter } from './byte-writer.ts';
import { BrokenBatch, BrokenMessage } from './codec-errors.ts';

/** How many more records and headers may be read. */
export interface ItemBudget {
  items: number;
}

const noHeaders: BatchRecord['headers'] = Object.freeze([]);

/**
 * Throws `BrokenMessage` unless the bytes contain exactly `count` records, and `BrokenBatch` if the budget runs out.
 */
export function decodeRecords(
  bytes: Uint8Array,
  count: number,
  timestampOf: (delta: number) => number,
  budget: ItemBudget,
): BatchRecord[] {
  const reader = new ByteReader(bytes);
  const records: BatchRecord[] = [];
  chargeBudget(budget, count, reader);
  while (records.length < count) {
    const size = reader.varint();
    const end = reader.offset + size;
    reader.skip(1); // Attributes, none of which is in use.
    const timestamp = timestampOf(reader.varlong());
    const offsetDelta = reader.varint();
    const key = readField(reader);
    const value = readField(reader);
    records.push({ offsetDelta, timestamp, key, value, headers: readHeaders(reader, budget) });
    if (reader.offset !== end) throw new BrokenMessage('a record does not match its declared size');
  }
  if (reader.remaining > 0) throw new BrokenMessage(`the batch has more than the ${count} records that it declares`);
  return records;
}

function chargeBudget(budget: ItemBudget, count: number, reader: ByteReader): void {
  if (count < 0 || count > reader.remaining)
    throw new BrokenMessage(`${reader.remaining} bytes cannot hold ${count} items`);
  budget.items -= count;
  if (budget.items < 0) throw new BrokenBatch('MESSAGE_TOO_LARGE', 'there are too many records and headers');
}

function readField(reader: ByteReader): Uint8Array | null {
  const size = reader.varint();
  return size < 0 ? null : reader.bytes(size);
}

function readHeaders(reader: ByteReader, budget: ItemBudget): BatchRecord['headers'] {
  const count = reader.varint();
  if (count === 0) return noHeaders;
  chargeBudget(budget, count, reader);
  return Array.from({ length: count }, () => ({ key: reader.text(reader.varint()), value: readField(reader) }));
}

export function encodeRecords(records: readonly BatchRecord[], baseTimestamp: number): Uint8Array {
  const output = new ByteWriter();
  const bodies = new ByteWriter();
  for (const { offsetDelta, timestamp, key, value, headers } of records) {
    const start = bodies.length;
    bodies.int8(0); // Attributes.
    bodies.varint(timestamp - baseTimestamp);
    bodies.varint(offsetDelta);
    writeField(bodies, key);
    writeField(bodies, value);
    bodies.varint(headers.length);
    for (const header of headers) {
      writeField(bodies, Buffer.from(header.key));
      writeField(bodies, header.value);
    }
    writeField(output, bodies.writtenBytes(start));
  }
  return output.writtenBytes();
}

function writeField(writer: ByteWriter, field: Uint8Array | null): void {
  writer.varint(field === null ? -1 : field.length);
  if (field !== null) writer.bytes(field);
}
