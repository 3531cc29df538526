// Truncates client input for display. Each function takes constant time regardless of input length.

import type { PartitionRef } from '../../common/model/place-text.ts';
import { bytesToHex } from '../../servers/kafka/protocol/record-text.ts';

/** Kafka's maximum topic name length. Client and group ids may be much longer. */
const maxNameLength = 249;
/** The control characters below the tab do not occur in text. */
const tabByte = 0x09;

export function nameText(name: string): string {
  if (name === '') return '""';
  return name.length > maxNameLength ? `${name.slice(0, maxNameLength)}…` : name;
}

/**
 * Formats the first `limit` bytes of a key or value. Binary data is shown as `\x` and hex digits. `formatSize` formats the
 * full length of a truncated value.
 */
export function bytesText(bytes: Uint8Array, limit: number, formatSize: (bytes: number) => string): string {
  if (bytes.length === 0) return '""';
  const text = decodePrefix(bytes, limit);
  const shownBytes = text === null ? Math.floor(limit / 4) : limit;
  const shown = text ?? `\\x${bytesToHex(bytes.subarray(0, shownBytes))}`;
  return bytes.length > shownBytes ? `${shown}… (${formatSize(bytes.length)})` : shown;
}

/**
 * Decodes the first `limit` bytes as UTF-8. Returns null if they are invalid or look binary; binary numbers and Avro
 * are often valid UTF-8.
 */
function decodePrefix(bytes: Uint8Array, limit: number): string | null {
  const prefix = bytes.subarray(0, limit);
  if (prefix.some((byte) => byte < tabByte)) return null;
  try {
    // Streaming mode holds back a character that was split by the truncation.
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(prefix, { stream: bytes.length > limit });
  } catch {
    return null;
  }
}

export function truncateTopicName({ topic, partition }: PartitionRef): PartitionRef {
  return { topic: nameText(topic), partition };
}
