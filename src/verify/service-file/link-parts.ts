// Linking code shared by inputs and stubs.

import type { Span } from '../../common/model/diagnostic.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { Reader } from '../../common/yaml/reader.ts';
import { bytesToContent, type Content, fromBase64 } from './bytes.ts';
import type { ParsedBytes } from './grammar-input.ts';
import type { ServiceFiles } from './service-files.ts';
import { expected } from './texts.ts';

export const contentTypes = {
  json: 'application/json',
  form: 'application/x-www-form-urlencoded',
  body: 'text/plain; charset=utf-8',
  bytes: 'application/octet-stream',
} as const;

/**
 * Checks that exactly one of the keys is present. An invalid key also looks missing, but is not reported a second time.
 */
export function hasOneOf<T extends { readonly span: Span }>(
  parsed: T,
  keys: readonly (keyof T & string)[],
  reader: Reader,
): boolean {
  const count = keys.filter((key) => parsed[key] !== undefined).length;
  if (count > 1 || (count === 0 && !reader.hasReportedIn(parsed.span)))
    reader.wrongValue(parsed.span, expected.oneOf(keys));
  return count === 1;
}

/** Reads binary content from `base64` or `file`. On failure, reports an error and returns null. */
export function linkBytes(parsed: ParsedBytes, files: ServiceFiles, reader: Reader): Content | null {
  if (!hasOneOf(parsed, ['base64', 'file'], reader)) return null;
  const bytes = parsed.file ? files.bytes(parsed.file) : fromBase64(parsed.base64?.value ?? '');
  if (!bytes && parsed.base64) reader.wrongValue(parsed.base64.span, expected.base64);
  return bytes ? bytesToContent(bytes) : null;
}

/** Reports an error at the named template within `span`, which may cover a whole mapping. */
export function reportTemplate(name: string, why: LocalText, span: Span, reader: Reader): void {
  const found = `\${${name}}`;
  const offset = reader.text.slice(span.start, span.end).indexOf(found);
  const templateSpan = offset < 0 ? span : { start: span.start + offset, end: span.start + offset + found.length };
  reader.report('wrong-template', templateSpan, { found, why });
}
