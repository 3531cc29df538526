// The rest of verify holds bytes as text, in the way that it holds the records of the service.

import { bytesOf, textOf } from '../../servers/kafka/protocol/record-text.js';
import type { Template } from './service.js';
import { asTemplate } from './template.js';

export interface Content {
  readonly text: Template;
  /** The text is `\x` and hexadecimal digits, because the bytes are not UTF-8. */
  readonly isBinary: boolean;
}

export function contentOf(bytes: Uint8Array): Content {
  const text = textOf(bytes);
  return { text: asTemplate(text), isBinary: text.startsWith('\\x') && Buffer.compare(bytesOf(text), bytes) !== 0 };
}

export function bytesOfContent(text: string, isBinary = false): Uint8Array {
  return isBinary ? Buffer.from(text.slice(2), 'hex') : bytesOf(text);
}

/** Takes both alphabets, and line breaks. Null if it is not Base64, which `Buffer` alone would not notice. */
export function fromBase64(written: string): Uint8Array | null {
  const text = written.replace(/\s+/g, '').replace(/={1,2}$/, '');
  return /^[\w+/-]*$/.test(text) && text.length % 4 !== 1 ? Buffer.from(text, 'base64') : null;
}
