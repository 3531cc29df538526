// Supports binary format for individual result columns. The protocol code in `pg` and PGlite uses one format for all
// columns, and decodes every value as UTF-8.

import { platform } from '#platform';
import type { BoundValue } from '../backend-reply.ts';
import { headerBytes, int16, sizeAt, valueFields, withHeader } from '../framing.ts';
import { encodeHex } from './binary-format.ts';

const dataRow = 'D'.charCodeAt(0);
const columnCountBytes = 2;
const valueLengthBytes = 4;

/** A Bind message for the unnamed portal and statement. */
export function bindMessage(values: readonly BoundValue[], binaryColumns: readonly boolean[]): Uint8Array {
  const emptyNames = new Uint8Array(2);
  const formats = (isBinary: readonly boolean[]) => [isBinary.length, ...isBinary.map(Number)].map(int16);
  return message('B', [
    emptyNames,
    ...formats(values.map((value) => value instanceof Uint8Array)),
    int16(values.length),
    ...values.flatMap(valueFields),
    ...formats(binaryColumns),
  ]);
}

/** Rewrites the values of the binary columns as hexadecimal text. `messages` must be complete. */
export function withHexColumns(messages: Uint8Array, binaryColumns: readonly boolean[] = []): Uint8Array {
  if (!binaryColumns.includes(true)) return messages;
  const view = new DataView(messages.buffer, messages.byteOffset, messages.byteLength);
  const rewritten: Uint8Array[] = [];
  let end = 0;
  for (let start = 0; start < messages.length; start = end) {
    end = start + sizeAt(messages, start);
    if (messages[start] !== dataRow) {
      rewritten.push(messages.subarray(start, end));
      continue;
    }
    let offset = start + headerBytes + columnCountBytes;
    const fields = binaryColumns.flatMap((isBinary) => {
      const length = view.getInt32(offset);
      const valueStart = offset + valueLengthBytes;
      const value = length < 0 ? null : messages.subarray(valueStart, valueStart + length);
      offset = valueStart + (value?.length ?? 0);
      return valueFields(value && isBinary ? encodeHex(value) : value);
    });
    rewritten.push(message('D', [int16(binaryColumns.length), ...fields]));
  }
  return platform.concatBytes(rewritten);
}

function message(type: string, parts: readonly Uint8Array[]): Uint8Array {
  return platform.concatBytes(withHeader(type, parts));
}
