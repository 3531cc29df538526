// The messages that both PostgreSQL ports write.

import { withHeader } from '../../postgres/framing.js';
import { replyType } from './message-types.js';

/** Encodes a message. Pass '' as the type for the startup message. */
export function encodeMessage(type: string, ...fields: readonly Uint8Array[]): Buffer {
  return Buffer.concat(withHeader(type, fields));
}

export function stringField(text: string): Buffer {
  return Buffer.from(`${text}\0`);
}

/**
 * Encodes an ErrorResponse. `extraFields` holds additional fields keyed by their one-letter codes; fields without a
 * value are omitted.
 */
export function encodeError(
  severity: 'ERROR' | 'FATAL',
  code: string,
  text: string,
  extraFields: Readonly<Record<string, string | number | null | undefined>>,
): Buffer {
  const fields = Object.entries({ S: severity, V: severity, C: code, M: text, ...extraFields })
    .filter(([, value]) => value !== null && value !== undefined)
    .map(([letter, value]) => stringField(`${letter}${value}`));
  return encodeMessage(replyType.error, ...fields, stringField(''));
}
