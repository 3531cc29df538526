import stringWidth from 'string-width';

/** Measuring is slow, so a short line is measured only if it has a wide character. Those begin at U+1100. */
export function isWider(line: string, columns: number): boolean {
  const mayBeWider = line.length > columns || (line.match(/[\u1100-\uffff]/g) ?? []).some(mayBeWide);
  return mayBeWider && stringWidth(line) > columns;
}

const widths = new Map<string, number>();

function mayBeWide(character: string): boolean {
  if (!widths.has(character)) widths.set(character, stringWidth(character));
  // A width of 0 may be a part of an emoji.
  return widths.get(character) !== 1;
}
