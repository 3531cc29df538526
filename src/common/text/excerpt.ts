import { splitGraphemes } from './layout.ts';

interface ExcerptMessages {
  furtherCharacters(count: number): string;
}

/** Truncates a text to `limit` characters and says how many were omitted. */
export function excerpt(text: string, limit: number, { furtherCharacters }: ExcerptMessages) {
  if (text.length <= limit) return text;
  // Drop the last grapheme, because the cut may have split it.
  const shown = [...splitGraphemes(text.slice(0, limit + 1))].slice(0, -1).join('');
  return shown + furtherCharacters(Array.from(text.slice(shown.length)).length);
}
