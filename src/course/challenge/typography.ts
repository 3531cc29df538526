/** Undoes the typographic quotes, dashes and spaces that phones and word processors insert. */
export function normalizeTypography(text: string): string {
  const otherWhitespace = /[^\S\n]/g;
  const invisibleCharacters = /[^\P{C}\n]/gu;
  return text
    .replace(/\r\n?/g, '\n')
    .replace(/[‘’]/g, "'")
    .replace(/[“”«»]/g, '"')
    .replace(/(?<=^|\s)—/g, '--')
    .replace(otherWhitespace, ' ')
    .replace(invisibleCharacters, '');
}
