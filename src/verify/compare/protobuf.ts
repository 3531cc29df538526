// Splits Protobuf data into fields without a schema: https://protobuf.dev/programming-guides/encoding/

export interface ProtobufField {
  readonly number: number;
  /** The digits of a varint or of a fixed number, or the bytes of a string or a message. */
  readonly value: string | Buffer;
}

const MAX_FIELD = 2 ** 29 - 1;

/** Parses a Protobuf message into fields. Returns null if the bytes are not a valid message. */
export function protobufFields(bytes: Buffer): ProtobufField[] | null {
  const fields: ProtobufField[] = [];
  const tags = new Map<number, number>();
  let at = 0;
  const varint = (): bigint => {
    let value = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = bytes.readUInt8(at++);
      value |= BigInt(byte & 127) << shift;
      if (byte < 128) return value;
    }
    throw new RangeError('varint');
  };
  const take = (length: number): Buffer => {
    at += length;
    if (at > bytes.length) throw new RangeError('length');
    return bytes.subarray(at - length, at);
  };
  const readers: Readonly<Record<number, () => ProtobufField['value']>> = {
    0: () => String(BigInt.asIntN(64, varint())),
    1: () => String(take(8).readBigInt64LE()),
    2: () => take(Number(varint())),
    5: () => String(take(4).readInt32LE()),
  };
  try {
    while (at < bytes.length) {
      const tag = Number(varint());
      const number = Math.floor(tag / 8);
      const read = readers[tag % 8];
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
