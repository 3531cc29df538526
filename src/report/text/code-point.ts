/** As Unicode names a letter, which tells two apart that look the same. */
export function codePoint(letter: string): string {
  return `U+${letter.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
}
