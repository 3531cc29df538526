import { escapeMultiline } from './visible.ts';

const namedEntities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** Replaces each character that the global pattern matches with its entity in XML, HTML and Markdown. */
export function toEntities(text: string, special: RegExp): string {
  return text.replace(special, (character) => namedEntities[character] ?? `&#${character.charCodeAt(0)};`);
}

/** XML 1.0 cannot represent control characters, U+FFFE or U+FFFF, so they become visible escapes. */
export function escapeXml(text: string): string {
  const shown = escapeMultiline(text).replaceAll('\ufffe', '\\u{fffe}').replaceAll('\uffff', '\\u{ffff}');
  return toEntities(shown, /[&<>"]/g);
}
