import { escapeMultiline } from './visible.js';

/** XML 1.0 cannot represent control characters, U+FFFE or U+FFFF, so they become visible escapes. */
export function escapeXml(text: string): string {
  const shown = escapeMultiline(text).replaceAll('\ufffe', '\\u{fffe}').replaceAll('\uffff', '\\u{ffff}');
  return shown.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
}
