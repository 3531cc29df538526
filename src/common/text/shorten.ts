import { splitGraphemes, widthOf } from './layout.ts';
import { escapeControlChars } from './visible.ts';

export function shorten(text: string, columns: number): string {
  const fullText = escapeControlChars(text);
  if (widthOf(fullText) <= columns) return fullText;
  let prefix = '';
  for (const grapheme of splitGraphemes(fullText)) {
    if (widthOf(prefix + grapheme) >= columns) break;
    prefix += grapheme;
  }
  return `${prefix.trimEnd()}…`;
}
