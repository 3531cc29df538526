// Short forms of what clients send. Each takes constant time, however long its input.

import type { PartitionPlace } from '../../../common/model/place-text.js';
import { hexOf } from '../../../servers/kafka/protocol/record-text.js';

/** Kafka's limit for a topic. Client ids and groups may be much longer. */
const longestName = 249;

export function nameText(name: string): string {
  if (name === '') return '""';
  return name.length > longestName ? `${name.slice(0, longestName)}…` : name;
}

/**
 * The first `limit` bytes of a key or value. Bytes that are not text become `\x` and hexadecimal digits.
 * `size` words the length of one that is cut.
 */
export function bytesText(bytes: Uint8Array, limit: number, size: (bytes: number) => string): string {
  if (bytes.length === 0) return '""';
  const text = textAtStart(bytes, limit);
  const shownBytes = text === null ? Math.floor(limit / 4) : limit;
  const shown = text ?? `\\x${hexOf(bytes.subarray(0, shownBytes))}`;
  return bytes.length > shownBytes ? `${shown}… (${size(bytes.length)})` : shown;
}

/** Null if the bytes are not UTF-8, or look like a binary number or Avro, which often are valid UTF-8. */
function textAtStart(bytes: Uint8Array, limit: number): string | null {
  const start = bytes.subarray(0, limit);
  if (start.some((byte) => byte < 9)) return null;
  try {
    // A stream keeps back a character that the cut has split.
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(start, { stream: bytes.length > limit });
  } catch {
    return null;
  }
}

export function placeOf({ topic, partition }: PartitionPlace): PartitionPlace {
  return { topic: nameText(topic), partition };
}
