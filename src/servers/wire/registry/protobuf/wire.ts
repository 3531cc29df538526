// Reads Protobuf's binary encoding: https://protobuf.dev/programming-guides/encoding/
// Every function throws if the bytes are malformed.

import type { Reader } from 'protobufjs';
import { scalarToJson } from '../avro/scalars.ts';
import type { FieldKind } from './descriptor.ts';
import { loadProtobuf } from './library.ts';

/** The registry's header is a zero byte and the schema id. */
export const headerSize = 5;

export const wireTypes = { varint: 0, fixed64: 1, bytes: 2, fixed32: 5 } as const;

export interface WireValue {
  readonly wireType: number;
  /** A number is signed, whatever its field's type is. */
  readonly value: bigint | Buffer;
}

const wireTypeByKind: Partial<Record<FieldKind, number>> = {
  double: wireTypes.fixed64,
  fixed64: wireTypes.fixed64,
  sfixed64: wireTypes.fixed64,
  float: wireTypes.fixed32,
  fixed32: wireTypes.fixed32,
  sfixed32: wireTypes.fixed32,
  string: wireTypes.bytes,
  bytes: wireTypes.bytes,
  message: wireTypes.bytes,
};

export const wireTypeOf = (kind: FieldKind): number => wireTypeByKind[kind] ?? wireTypes.varint;

function readValue(reader: Reader, wireType: number): WireValue {
  switch (wireType) {
    case wireTypes.varint:
      return { wireType, value: BigInt(String(reader.int64())) };
    case wireTypes.fixed64:
      return { wireType, value: BigInt(String(reader.sfixed64())) };
    case wireTypes.fixed32:
      return { wireType, value: BigInt(reader.sfixed32()) };
    case wireTypes.bytes:
      return { wireType, value: Buffer.from(reader.bytes()) };
    default:
      throw new RangeError(`wire type ${wireType}`);
  }
}

/** Returns the values of each field number. */
export function readFields(bytes: Buffer): Map<number, WireValue[]> {
  const reader = loadProtobuf().Reader.create(bytes);
  const fields = new Map<number, WireValue[]>();
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    const number = tag >>> 3;
    if (number === 0) throw new RangeError('field 0');
    const values = fields.get(number) ?? [];
    values.push(readValue(reader, tag & 7));
    fields.set(number, values);
  }
  return fields;
}

export function unpack(bytes: Buffer, wireType: number): WireValue[] {
  const reader = loadProtobuf().Reader.create(bytes);
  const values: WireValue[] = [];
  while (reader.pos < reader.len) values.push(readValue(reader, wireType));
  return values;
}

/** Returns the message indexes and the message. No message starts with a zero byte, as the registry's header does. */
export function toProtobufBody(content: Uint8Array): Buffer {
  return content[0] === 0 ? Buffer.from(content.subarray(headerSize)) : Buffer.concat([Buffer.of(0), content]);
}

/** A 64-bit integer stays exact. */
export function numberToJson(value: bigint, kind: FieldKind): string {
  const bits = Buffer.alloc(8);
  bits.writeBigInt64LE(value);
  const unsigned = BigInt.asUintN(64, value);
  switch (kind) {
    case 'bool':
      return String(value !== 0n);
    case 'double':
      return scalarToJson(bits.readDoubleLE(), { kind });
    case 'float':
      return scalarToJson(bits.readFloatLE(), { kind });
    case 'int32':
    case 'enum':
      return String(bits.readInt32LE());
    case 'uint32':
    case 'fixed32':
      return String(bits.readUInt32LE());
    case 'uint64':
    case 'fixed64':
      return String(unsigned);
    case 'sint32':
    case 'sint64':
      return String((unsigned >> 1n) ^ -(unsigned & 1n));
    default:
      return String(value);
  }
}
