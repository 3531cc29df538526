import { isUtf8 } from 'node:buffer';
import { sqlState } from '../postgres-framing/sql-state.ts';
import { sqlError } from './wire-error.ts';

/** Reads the fields of a client's message in order. Every method throws a `WireError` on malformed input. */
export class MessageBody {
  private readonly buffer: Buffer;
  private offset = 0;

  constructor(buffer: Buffer) {
    this.buffer = buffer;
  }

  bytes(count: number): Buffer {
    if (count < 0 || this.offset + count > this.buffer.length) {
      throw sqlError(sqlState.protocolViolation, 'insufficient data left in message');
    }
    this.offset += count;
    return this.buffer.subarray(this.offset - count, this.offset);
  }

  uint16(): number {
    return this.bytes(2).readUInt16BE();
  }

  int32(): number {
    return this.bytes(4).readInt32BE();
  }

  oid(): number {
    return this.bytes(4).readUInt32BE();
  }

  string(): string {
    const end = this.buffer.indexOf(0, this.offset);
    if (end < 0) throw sqlError(sqlState.protocolViolation, 'invalid string in message');
    return decodeText(this.bytes(end + 1 - this.offset).subarray(0, -1));
  }

  /** A parameter: its length and bytes, or -1 for NULL. */
  value(): Buffer | null {
    const length = this.int32();
    return length === -1 ? null : this.bytes(length);
  }

  /** A count followed by that many items. */
  list<Item>(readItem: () => Item): Item[] {
    return Array.from({ length: this.uint16() }, readItem);
  }

  expectEnd(): void {
    if (this.offset < this.buffer.length) throw sqlError(sqlState.protocolViolation, 'invalid message format');
  }
}

export function decodeText(bytes: Buffer): string {
  const message = 'invalid byte sequence for encoding "UTF8"';
  if (!isUtf8(bytes)) throw sqlError(sqlState.characterNotInRepertoire, message);
  if (bytes.includes(0)) throw sqlError(sqlState.characterNotInRepertoire, `${message}: 0x00`);
  return bytes.toString();
}
