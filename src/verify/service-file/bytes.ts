// Converts between bytes and the text form that verify uses for binary data, including the service's records.

import { bytesToText, textToBytes } from '../../servers/kafka/protocol/record-text.ts';
import type { Template } from './service.ts';
import { escapeTemplate } from './template.ts';

export interface Content {
  readonly text: Template;
  /** Set if the bytes are not UTF-8, in which case `text` is `\x` followed by hexadecimal digits. */
  readonly isBinary: boolean;
}

export function bytesToContent(bytes: Uint8Array): Content {
  const text = bytesToText(bytes);
  return {
    text: escapeTemplate(text),
    isBinary: text.startsWith('\\x') && Buffer.compare(textToBytes(text), bytes) !== 0,
  };
}

export function contentToBytes(text: string, isBinary = false): Uint8Array {
  return isBinary ? Buffer.from(text.slice(2), 'hex') : textToBytes(text);
}

/**
 * Decodes standard or URL-safe Base64, ignoring line breaks. Returns null for invalid input, which `Buffer` would
 * silently accept.
 */
export function fromBase64(base64: string): Uint8Array | null {
  const text = base64.replace(/\s+/g, '').replace(/={1,2}$/, '');
  const hasValidCharacters = /^[\w+/-]*$/.test(text);
  // One leftover character has only six bits, which is less than a byte.
  const hasValidLength = text.length % 4 !== 1;
  return hasValidCharacters && hasValidLength ? Buffer.from(text, 'base64') : null;
}
