import { graphemesOf } from './layout.js';

interface ExcerptWords {
  furtherCharacters(count: number): string;
}

/** Truncates a text to `limit` characters and says how many were omitted. */
export function excerpt(text: string, limit: number, { furtherCharacters }: ExcerptWords) {
  if (text.length <= limit) return text;
  // Drop the last grapheme, because the cut may have split it.
  const shown = [...graphemesOf(text.slice(0, limit + 1))].slice(0, -1).join('');
  return shown + furtherCharacters(Array.from(text.slice(shown.length)).length);
}
