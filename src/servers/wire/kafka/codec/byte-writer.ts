const maxInt64Bytes = Buffer.from('7fffffffffffffff', 'hex');
const minInt64Bytes = Buffer.from('8000000000000000', 'hex');

/** Writes Kafka's primitive types into a buffer that grows. */
export class ByteWriter {
  #bytes: Buffer;
  #length = 0;

  constructor(expectedSize = 256) {
    this.#bytes = Buffer.allocUnsafe(expectedSize);
  }

  get length(): number {
    return this.#length;
  }

  int8(value: number): void {
    const offset = this.#reserve(1);
    this.#bytes[offset] = value;
  }

  int16(value: number): void {
    const offset = this.#reserve(2);
    this.#bytes.writeInt16BE(value, offset);
  }

  uint16(value: number): void {
    const offset = this.#reserve(2);
    this.#bytes.writeUInt16BE(value, offset);
  }

  int32(value: number): void {
    this.setInt32(this.#reserve(4), value);
  }

  /** Replaces four bytes that are already written. */
  setInt32(offset: number, value: number): void {
    this.#bytes.writeInt32BE(value, offset);
  }

  /** The limits of the safe integer range are written as the int64 limits. */
  int64(value: number): void {
    if (value >= Number.MAX_SAFE_INTEGER) this.bytes(maxInt64Bytes);
    else if (value <= Number.MIN_SAFE_INTEGER) this.bytes(minInt64Bytes);
    else {
      const high = Math.floor(value / 2 ** 32);
      const low = value | 0;
      this.int32(high);
      this.int32(low);
    }
  }

  float64(value: number): void {
    const offset = this.#reserve(8);
    this.#bytes.writeDoubleBE(value, offset);
  }

  unsignedVarint(value: number): void {
    let rest = value;
    for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) this.int8((rest & 0x7f) | 0x80);
    this.int8(rest);
  }

  /** A varint or a varlong: they differ only in their range. */
  varint(value: number): void {
    // Zigzag encoding: the first byte holds the sign in its lowest bit, and the six lowest bits of the magnitude.
    const magnitude = value < 0 ? -value - 1 : value;
    const signBit = value < 0 ? 1 : 0;
    const hasMoreBytes = magnitude >= 64;
    this.int8(((magnitude & 0x3f) << 1) | signBit | (hasMoreBytes ? 0x80 : 0));
    if (hasMoreBytes) this.unsignedVarint(Math.floor(magnitude / 64));
  }

  bytes(value: Uint8Array): void {
    const offset = this.#reserve(value.length);
    this.#bytes.set(value, offset);
  }

  /** `size` is the length of the text in UTF-8. */
  text(value: string, size: number): void {
    const offset = this.#reserve(size);
    this.#bytes.write(value, offset);
  }

  /** A view of what has been written since `start`. */
  writtenBytes(start = 0): Uint8Array {
    return new Uint8Array(this.#bytes.buffer, this.#bytes.byteOffset + start, this.#length - start);
  }

  #reserve(size: number): number {
    const offset = this.#length;
    this.#length += size;
    if (this.#length > this.#bytes.length) {
      const larger = Buffer.allocUnsafe(Math.max(2 * this.#bytes.length, this.#length + 256));
      this.#bytes.copy(larger, 0, 0, offset);
      this.#bytes = larger;
    }
    return offset;
  }
}
