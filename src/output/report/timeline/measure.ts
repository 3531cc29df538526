import { toOneLine } from '../../../common/model/text.js';
import { escapeControlChars } from '../../../common/text/visible.js';

/**
 * Estimates the text width in pixels at font size 12, erring on the wide side. Real font metrics differ between
 * machines.
 */
export function textWidth(text: string): number {
  let width = 0;
  for (const character of text) width += characterWidth(character);
  return Math.ceil(width);
}

function characterWidth(character: string): number {
  if (/[ ijlftr.,:;'()-]/.test(character)) return 4.25;
  if (/[mwMW@%жмфшщыюЖМФШЩЫЮ]/.test(character)) return 10.5;
  if (/\p{Lu}/u.test(character)) return 8.5;
  return character < '\u1100' ? 7 : 13;
}

/** The text on one line, cut with an ellipsis if it is wider than `width`. */
export function fitText(text: string, width: number): string {
  const line = escapeControlChars(toOneLine(text));
  if (textWidth(line) <= width) return line;
  let kept = '';
  let room = width - characterWidth('…');
  for (const character of line) {
    room -= characterWidth(character);
    if (room < 0) break;
    kept += character;
  }
  return `${kept.trimEnd()}…`;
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
