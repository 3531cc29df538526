// Splits Protobuf data into fields without a schema: https://protobuf.dev/programming-guides/encoding/

export interface ProtobufField {
  readonly number: number;
  /** The digits of a varint or of a fixed number, or the bytes of a string or a message. */
  readonly value: string | Buffer;
}

const MAX_FIELD = 2 ** 29 - 1;
/** The low three bits of a tag are the wire type, and the rest is the field number. */
const WIRE_TYPE_COUNT = 8;
const WIRE_TYPES = { varint: 0, fixed64: 1, lengthDelimited: 2, fixed32: 5 };

/** Parses a Protobuf message into fields. Returns null if the bytes are not a valid message. */
export function protobufFields(bytes: Buffer): ProtobufField[] | null {
  const fields: ProtobufField[] = [];
  const tags = new Map<number, number>();
  let offset = 0;
  const readVarint = (): bigint => {
    let value = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = bytes.readUInt8(offset++);
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    throw new RangeError('varint');
  };
  const readBytes = (length: number): Buffer => {
    offset += length;
    if (offset > bytes.length) throw new RangeError('length');
    return bytes.subarray(offset - length, offset);
  };
  const readers: Readonly<Record<number, () => ProtobufField['value']>> = {
    [WIRE_TYPES.varint]: () => String(BigInt.asIntN(64, readVarint())),
    [WIRE_TYPES.fixed64]: () => String(readBytes(8).readBigInt64LE()),
    [WIRE_TYPES.lengthDelimited]: () => readBytes(Number(readVarint())),
    [WIRE_TYPES.fixed32]: () => String(readBytes(4).readInt32LE()),
  };
  try {
    while (offset < bytes.length) {
      const tag = Number(readVarint());
      const number = Math.floor(tag / WIRE_TYPE_COUNT);
      const read = readers[tag % WIRE_TYPE_COUNT];
      if (!read || number < 1 || number > MAX_FIELD) return null;
      // Encoders write the items of a repeated field with the same wire type.
      if ((tags.get(number) ?? tag) !== tag) return null;
      tags.set(number, tag);
      fields.push({ number, value: read() });
    }
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
  return fields.length > 0 ? fields : null;
}
