/** Formats a letter as `U+0421`, to distinguish letters that look the same. */
export function formatCodePoint(letter: string): string {
  return `U+${letter.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
}
