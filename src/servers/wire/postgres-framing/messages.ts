// The messages that both PostgreSQL ports write.

import type { SqlNotice } from '../../../common/model/sql.ts';
import { withHeader } from '../../postgres/framing.ts';
import { replyType } from './message-types.ts';

type Fields = Readonly<Record<string, string | number | null | undefined>>;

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
export function encodeError(severity: 'ERROR' | 'FATAL', code: string, text: string, extraFields: Fields): Buffer {
  return encodeFields(replyType.error, { S: severity, V: severity, C: code, M: text, ...extraFields });
}

export function encodeNotice({ severity, code, message, detail, hint }: SqlNotice): Buffer {
  return encodeFields(replyType.notice, { S: severity, V: severity, C: code, M: message, D: detail, H: hint });
}

function encodeFields(type: string, values: Fields): Buffer {
  const fields = Object.entries(values)
    .filter(([, value]) => value !== null && value !== undefined)
    .map(([letter, value]) => stringField(`${letter}${value}`));
  return encodeMessage(type, ...fields, stringField(''));
}
