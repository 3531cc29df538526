import { toOneLine } from '../../../common/model/text.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';

/**
 * Estimates the text width in pixels at font size 12, erring on the wide side. Real font metrics differ between
 * machines.
 */
export function textWidth(text: string): number {
  let width = 0;
  for (const character of text) width += characterWidth(character);
  return Math.ceil(width);
}

const narrowCharacter = /[ ijlftr.,:;'()-]/;
const wideLetter = /[mwMW@%жмфшщыюЖМФШЩЫЮ]/;
const uppercaseLetter = /\p{Lu}/u;
/** From here on, characters may be full-width, as in CJK scripts. */
const firstFullWidthCharacter = '\u1100';

function characterWidth(character: string): number {
  if (narrowCharacter.test(character)) return 4.25;
  if (wideLetter.test(character)) return 10.5;
  if (uppercaseLetter.test(character)) return 8.5;
  return character < firstFullWidthCharacter ? 7 : 13;
}

/** The text on one line, cut with an ellipsis if it is wider than `width`. */
export function fitText(text: string, width: number): string {
  const line = escapeControlChars(toOneLine(text));
  if (textWidth(line) <= width) return line;
  let prefix = '';
  let remainingWidth = width - characterWidth('…');
  for (const character of line) {
    remainingWidth -= characterWidth(character);
    if (remainingWidth < 0) break;
    prefix += character;
  }
  return `${prefix.trimEnd()}…`;
}

/** Wraps text at spaces. A word that is wider than a line is truncated. */
export function wrapText(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const word of text.trim().split(/\s+/)) {
    const joined = `${lines.at(-1)} ${escapeControlChars(word)}`;
    if (lines.length > 0 && textWidth(joined) <= width) lines[lines.length - 1] = joined;
    else lines.push(fitText(word, width));
  }
  return lines;
}
