// PostgreSQL message framing: https://www.postgresql.org/docs/18/protocol-message-formats.html
// This file also runs in the browser, so it must not use Buffer.

/** The size of the type byte and the length field. */
export const headerBytes = 5;
const lengthFieldBytes = 4;

const utf8 = new TextEncoder();

export function messageType(message: Uint8Array): string {
  return String.fromCharCode(message[0] ?? 0);
}

/** The size of the message that starts at `offset`, with its header. The whole header must be there. */
export function sizeAt(bytes: Uint8Array, offset: number): number {
  const high = ((bytes[offset + 1] ?? 0) << 8) | (bytes[offset + 2] ?? 0);
  const low = ((bytes[offset + 3] ?? 0) << 8) | (bytes[offset + 4] ?? 0);
  // The length field counts itself, but not the type byte.
  return 1 + high * 0x10000 + low;
}

/** Puts the header before the fields of a message. The startup message has the type ''. */
export function withHeader(type: string, fields: readonly Uint8Array[]): Uint8Array[] {
  const length = int32(fields.reduce((sum, field) => sum + field.length, lengthFieldBytes));
  return type ? [Uint8Array.of(type.charCodeAt(0)), length, ...fields] : [length, ...fields];
}

/** A parameter or a column: its length and bytes, or -1 for NULL. */
export function valueFields(value: Uint8Array | string | null): Uint8Array[] {
  const bytes = typeof value === 'string' ? utf8.encode(value) : value;
  return bytes ? [int32(bytes.length), bytes] : [int32(-1)];
}

export function int16(value: number): Uint8Array {
  return Uint8Array.of(value >> 8, value);
}

export function int32(value: number): Uint8Array {
  return Uint8Array.of(value >> 24, value >> 16, value >> 8, value);
}
