import { BrokenMessage } from './codec-errors.ts';

const maxVarintBytes = 5;

/** Reads Kafka's primitive types. Throws `BrokenMessage` on a read past the end. */
export class ByteReader {
  offset = 0;
  readonly #bytes: Buffer;
  readonly #memory: ArrayBufferLike;
  readonly #start: number;

  constructor(bytes: Uint8Array) {
    this.#memory = bytes.buffer;
    this.#start = bytes.byteOffset;
    this.#bytes = Buffer.from(this.#memory, this.#start, bytes.length);
  }

  get remaining(): number {
    return this.#bytes.length - this.offset;
  }

  /** Skips bytes and returns their start offset. */
  skip(size: number): number {
    if (size < 0) throw new BrokenMessage('a length is negative');
    if (size > this.remaining) throw new BrokenMessage('unexpected end of data');
    this.offset += size;
    return this.offset - size;
  }

  uint8(): number {
    return this.#bytes[this.skip(1)] ?? 0;
  }

  int8(): number {
    // The shifts extend the sign bit.
    return (this.uint8() << 24) >> 24;
  }

  int16(): number {
    return this.#bytes.readInt16BE(this.skip(2));
  }

  uint16(): number {
    return this.#bytes.readUInt16BE(this.skip(2));
  }

  int32(): number {
    return this.#bytes.readInt32BE(this.skip(4));
  }

  int64(): number {
    const high = this.int32();
    const unsignedLow = this.int32() >>> 0;
    const value = high * 2 ** 32 + unsignedLow;
    return Math.max(Number.MIN_SAFE_INTEGER, Math.min(value, Number.MAX_SAFE_INTEGER));
  }

  float64(): number {
    return this.#bytes.readDoubleBE(this.skip(8));
  }

  /** Reads a little-endian unsigned integer of up to six bytes, as used by compression formats. */
  littleEndian(size: number): number {
    return this.#bytes.readUIntLE(this.skip(size), size);
  }

  /** Each byte holds seven bits, lowest first. Its top bit is set if another byte follows. */
  unsignedVarint(): number {
    let value = 0;
    for (let shift = 0; shift < 7 * maxVarintBytes; shift += 7) {
      const byte = this.uint8();
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value >>> 0;
    }
    throw new BrokenMessage('a varint is longer than 5 bytes');
  }

  /** Reads a zigzag varint, whose lowest bit is the sign. */
  varint(): number {
    const zigzag = this.unsignedVarint();
    return (zigzag >>> 1) ^ -(zigzag & 1);
  }

  /**
   * Reads a zigzag varlong: the first byte holds the sign and six bits, and each later byte seven bits. It multiplies
   * instead of shifting, because JavaScript shifts are limited to 32 bits.
   */
  varlong(): number {
    let byte = this.uint8();
    const isNegative = (byte & 1) === 1;
    let magnitude = (byte & 0x7f) >> 1;
    for (let weight = 64; byte >= 0x80; weight *= 128) {
      if (weight > 2 ** 62) throw new BrokenMessage('a varlong is longer than 10 bytes');
      byte = this.uint8();
      magnitude += (byte & 0x7f) * weight;
    }
    return isNegative ? -magnitude - 1 : magnitude;
  }

  /** Returns a view, not a copy. */
  bytes(size: number): Uint8Array {
    return new Uint8Array(this.#memory, this.#start + this.skip(size), size);
  }

  text(size: number, encoding: 'utf8' | 'base64url' = 'utf8'): string {
    return this.#bytes.toString(encoding, this.skip(size), this.offset);
  }
}
