import stringWidth from 'string-width';
import { visible } from './visible.js';

/** Latin, Greek and Cyrillic letters, dashes, quotes and lines: each takes one column. */
const oneColumnEach = /^[\x20-\x7e\xa0-\xac\xae-\u02ff\u0370-\u0482\u048a-\u052f\u2010-\u2027\u2500-\u257f✓✗○▶→]*$/;

/** Letters that never join their neighbours, kana and CJK ideographs among them. */
const oneGraphemeEach = /^[\x20-\x7e\xc0-\u02ff\u0370-\u0482\u2010-\u2027\u3041-\u3096\u30a1-\u30fa\u4e00-\u9fff]*$/;

const graphemes = new Intl.Segmenter('en', { granularity: 'grapheme' });

/** How many characters the segmenter gets at a time: it copies all of them for each grapheme. */
const segmented = 500;

/** The columns that `text` takes on a terminal. Most texts need no look into the tables of Unicode. */
export function widthOf(text: string): number {
  if (oneColumnEach.test(text)) return text.length;
  let width = 0;
  for (const grapheme of graphemesOf(text)) width += graphemeWidth(grapheme);
  return width;
}

const knownWidths = new Map<string, number>();

/** string-width takes some microseconds for each grapheme, and a table measures its cells several times. */
function graphemeWidth(grapheme: string): number {
  const width = knownWidths.get(grapheme) ?? stringWidth(grapheme);
  if (knownWidths.size < 100_000) knownWidths.set(grapheme, width);
  return width;
}

/** `text` in parts that end with a grapheme, so that long texts take a time that grows with their length alone. */
function* partsOf(text: string): Generator<string> {
  for (let from = 0; from < text.length; ) {
    let end = from + segmented;
    if (end < text.length) {
      // The last grapheme may go on behind the part; half of a pair of surrogates would look like one of its own.
      const isInPair = /[\udc00-\udfff]/.test(text.charAt(end));
      const part = text.slice(from, isInPair ? end + 1 : end);
      const last = graphemes.segment(part).containing(part.length - 1)?.index ?? 0;
      end = from + (last || part.length);
    }
    yield text.slice(from, end);
    from = end;
  }
}

export function* graphemesOf(text: string): Generator<string> {
  if (oneGraphemeEach.test(text)) yield* text;
  else for (const part of partsOf(text)) for (const { segment } of graphemes.segment(part)) yield segment;
}

/** Breaks `text` into lines of at most `columns`, at spaces where there are any, else behind commas as in JSON, else anywhere. */
export function wrap(text: string, columns: number): string[] {
  return wrapWords(text.split(/ +|\n/), columns);
}

/** The same for a value, which keeps its blanks: the plan of EXPLAIN is told by them. */
export function wrapValue(text: string, columns: number): string[] {
  if (text.includes('\n')) return text.split('\n').flatMap((line) => wrapValue(line, columns));
  const value = text.trimStart();
  const indent = text.slice(0, text.length - value.length);
  if (widthOf(text) <= columns) return [text];
  // A value with more blanks than text at its beginning would have no room left.
  const kept = indent.length <= columns / 2 ? indent : '';
  return wrapWords(value.split(' '), columns - kept.length).map((line) => kept + line);
}

function wrapWords(words: readonly string[], columns: number): string[] {
  const lines: string[] = [];
  let line = '';
  const add = (piece: string) => {
    if (line !== '' && widthOf(line + piece) > columns) {
      lines.push(line);
      line = '';
    }
    if (widthOf(piece) <= columns) {
      line += piece;
      return;
    }
    let width = widthOf(line);
    for (const segment of graphemesOf(piece)) {
      const more = widthOf(segment);
      if (line !== '' && width + more > columns) {
        lines.push(line);
        line = '';
        width = 0;
      }
      line += segment;
      width += more;
    }
  };
  const put = (word: string) => {
    const joined = line === '' ? word : `${line} ${word}`;
    if (widthOf(joined) <= columns) {
      line = joined;
      return;
    }
    if (line !== '') lines.push(line);
    line = '';
    for (const piece of word.split(/(?<=,)/)) add(piece);
  };
  for (const word of words) put(word);
  lines.push(line);
  return lines;
}

/** `text` in lines that each begin with `indent` spaces and end before `columns`. */
export function paragraph(text: string, indent: number, columns: number): string[] {
  return wrap(visible(text), Math.max(10, columns - indent)).map((line) => (' '.repeat(indent) + line).trimEnd());
}

/** Further lines stand deeper than the first, so that it is seen where the next begins. */
export function hanging(text: string, indent: number, columns: number): string[] {
  const whole = paragraph(text, indent, columns);
  if (whole.length === 1) return whole;
  const [first = '', ...rest] = paragraph(text, indent + 2, columns);
  return [' '.repeat(indent) + first.trimStart(), ...rest];
}

/** Items with `separator` between them, as many in a line as fit; an item is broken only where it is longer than a line. */
export function packed(items: readonly string[], separator: string, indent: number, columns: number): string[] {
  const lines: string[] = [];
  for (const [index, item] of items.entries()) {
    const text = item + (index < items.length - 1 ? separator : '');
    const joined = `${lines.at(-1)} ${visible(text)}`;
    if (index === 0) lines.push(...hanging(text, indent, columns));
    else if (widthOf(joined) <= columns) lines[lines.length - 1] = joined;
    else lines.push(...paragraph(text, indent + 2, columns));
  }
  return lines;
}

/**
 * A line of a difference, told by the sign or the two blanks that it begins with: as it is, blank for blank, what does
 * not fit below itself. Any other line is a paragraph.
 */
export function differenceLine(line: string, indent: number, columns: number): string[] {
  const [sign] = /^(?:[-+] | {2})/.exec(line) ?? [];
  if (sign === undefined) return paragraph(line, indent, columns);
  const width = Math.max(10, columns - indent - sign.length);
  const lines = [''];
  for (const segment of graphemesOf(visible(line.slice(sign.length)))) {
    const last = lines.length - 1;
    if (widthOf(lines[last] + segment) > width) lines.push(segment);
    else lines[last] += segment;
  }
  return lines.map((part, index) => ' '.repeat(indent) + (index === 0 ? sign : '  ') + part);
}

export function padEnd(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - widthOf(text)));
}
