// The messages that both PostgreSQL ports write.

import { withHeader } from '../../postgres/framing.js';

/** The startup message has the type ''. */
export function messageOf(type: string, ...fields: readonly Uint8Array[]): Buffer {
  return Buffer.concat(withHeader(type, fields));
}

export function stringField(text: string): Buffer {
  return Buffer.from(`${text}\0`);
}

/** An ErrorResponse. `more` has further fields by their letters; those without a value are left out. */
export function errorOf(
  severity: 'ERROR' | 'FATAL',
  code: string,
  text: string,
  more: Readonly<Record<string, string | number | null | undefined>>,
): Buffer {
  const fields = Object.entries({ S: severity, V: severity, C: code, M: text, ...more })
    .filter(([, value]) => value !== null && value !== undefined)
    .map(([letter, value]) => stringField(`${letter}${value}`));
  return messageOf('E', ...fields, stringField(''));
}
