import { platform } from '#platform';
import { escapeControlChars } from './visible.ts';

/** Latin, Greek and Cyrillic letters, dashes, quotes and lines: each takes one column. */
const oneColumnEach = /^[\x20-\x7e\xa0-\xac\xae-\u02ff\u0370-\u0482\u048a-\u052f\u2010-\u2027\u2500-\u257f✓✗○▶▲→☆★]*$/;

/** Characters that never combine with their neighbors, including kana and CJK ideographs. */
const oneGraphemeEach = /^[\x20-\x7e\xc0-\u02ff\u0370-\u0482\u2010-\u2027\u3041-\u3096\u30a1-\u30fa\u4e00-\u9fff]*$/;

let segmenter: Intl.Segmenter | undefined;

/** Creating a segmenter loads Unicode data, which most texts do not need. */
function segmentText(text: string): Intl.Segments {
  segmenter ??= new Intl.Segmenter('en', { granularity: 'grapheme' });
  return segmenter.segment(text);
}

/** `Intl.Segmenter` copies its whole input for each grapheme, so it gets the text in chunks of this length. */
const chunkLength = 500;

/** The width that a text keeps, however deeply it is indented. */
const minTextColumns = 10;

/** The width of `text` in terminal columns. Most texts take the fast path, without Unicode lookups. */
export function widthOf(text: string): number {
  if (oneColumnEach.test(text)) return text.length;
  let width = 0;
  for (const grapheme of splitGraphemes(text)) width += graphemeWidth(grapheme);
  return width;
}

const maxCachedWidths = 100_000;
const widthCache = new Map<string, number>();

/** Cached, because string-width takes microseconds per grapheme and a table measures its cells several times. */
function graphemeWidth(grapheme: string): number {
  const width = widthCache.get(grapheme) ?? platform.stringWidth(grapheme);
  if (widthCache.size < maxCachedWidths) widthCache.set(grapheme, width);
  return width;
}

/** Splits `text` into chunks at grapheme boundaries, so that segmenting takes linear time. */
function* splitIntoChunks(text: string): Generator<string> {
  for (let from = 0; from < text.length;) {
    let end = from + chunkLength;
    if (end < text.length) {
      // The last grapheme may be incomplete, so it moves to the next chunk. Keep a surrogate pair together, because
      // half of one would count as a separate grapheme.
      const isInPair = /[\udc00-\udfff]/.test(text.charAt(end));
      const chunk = text.slice(from, isInPair ? end + 1 : end);
      const lastGraphemeStart = segmentText(chunk).containing(chunk.length - 1)?.index ?? 0;
      end = from + (lastGraphemeStart || chunk.length);
    }
    yield text.slice(from, end);
    from = end;
  }
}

export function* splitGraphemes(text: string): Generator<string> {
  if (oneGraphemeEach.test(text)) yield* text;
  else for (const chunk of splitIntoChunks(text)) for (const { segment } of segmentText(chunk)) yield segment;
}

/** Wraps `text` to `columns`. Breaks at spaces if possible, then after commas (for JSON), then anywhere. */
export function wrap(text: string, columns: number): string[] {
  return wrapWords(withFlagsJoined(text.split(/ +|\n/), columns), columns);
}

const longFlag = /^[("«]?--[a-z][a-z-]*$/;

/** Keeps a flag on one line with the word after it, which may be its value. */
function withFlagsJoined(words: readonly string[], columns: number): string[] {
  const joined: string[] = [];
  for (const word of words) {
    const last = joined.at(-1) ?? '';
    const isValue = longFlag.test(last) && !word.startsWith('--');
    if (isValue && widthOf(`${last} ${word}`) <= columns) joined[joined.length - 1] = `${last} ${word}`;
    else joined.push(word);
  }
  return joined;
}

/** Like {@link wrap}, but keeps spaces and line breaks. An EXPLAIN plan needs its indentation. */
export function wrapValue(text: string, columns: number): string[] {
  if (text.includes('\n')) return text.split('\n').flatMap((line) => wrapValue(line, columns));
  const value = text.trimStart();
  const indent = text.slice(0, text.length - value.length);
  if (widthOf(text) <= columns) return [text];
  // Drop an indent that would take more than half of the line.
  const keptIndent = indent.length <= columns / 2 ? indent : '';
  return wrapWords(value.split(' '), columns - keptIndent.length).map((line) => keptIndent + line);
}

function wrapWords(words: readonly string[], columns: number): string[] {
  const lines: string[] = [];
  let line = '';
  const addPiece = (piece: string) => {
    if (line !== '' && widthOf(line + piece) > columns) {
      lines.push(line);
      line = '';
    }
    if (widthOf(piece) <= columns) {
      line += piece;
      return;
    }
    let width = widthOf(line);
    for (const segment of splitGraphemes(piece)) {
      const segmentWidth = widthOf(segment);
      if (line !== '' && width + segmentWidth > columns) {
        lines.push(line);
        line = '';
        width = 0;
      }
      line += segment;
      width += segmentWidth;
    }
  };
  const addWord = (word: string) => {
    const joined = line === '' ? word : `${line} ${word}`;
    if (widthOf(joined) <= columns) {
      line = joined;
      return;
    }
    if (line !== '') lines.push(line);
    line = '';
    for (const piece of word.split(/(?<=,)/)) addPiece(piece);
  };
  for (const word of words) addWord(word);
  lines.push(line);
  return lines;
}

/** Escapes, wraps and indents `text`. `columns` includes the indent. */
export function wrapParagraph(text: string, indent: number, columns: number): string[] {
  return wrap(escapeControlChars(text), Math.max(minTextColumns, columns - indent)).map((line) =>
    (' '.repeat(indent) + line).trimEnd(),
  );
}

/** Like {@link wrapParagraph}, but indents continuation lines by two more spaces. */
export function wrapHanging(text: string, indent: number, columns: number): string[] {
  const plainLines = wrapParagraph(text, indent, columns);
  if (plainLines.length === 1) return plainLines;
  const [first = '', ...rest] = wrapParagraph(text, indent + 2, columns);
  return [' '.repeat(indent) + first.trimStart(), ...rest];
}

/** Joins items with `separator`, as many per line as fit. Breaks an item only if it is longer than a line. */
export function packItems(items: readonly string[], separator: string, indent: number, columns: number): string[] {
  const lines: string[] = [];
  for (const [index, item] of items.entries()) {
    const text = item + (index < items.length - 1 ? separator : '');
    const joined = `${lines.at(-1)} ${escapeControlChars(text)}`;
    if (index === 0) lines.push(...wrapHanging(text, indent, columns));
    else if (widthOf(joined) <= columns) lines[lines.length - 1] = joined;
    else lines.push(...wrapParagraph(text, indent + 2, columns));
  }
  return lines;
}

/**
 * Wraps a diff line and keeps all its spaces. A diff line starts with `- `, `+ ` or two spaces; any other line is
 * wrapped as a paragraph.
 */
export function wrapDiffLine(line: string, indent: number, columns: number): string[] {
  const [sign] = /^(?:[-+] | {2})/.exec(line) ?? [];
  if (sign === undefined) return wrapParagraph(line, indent, columns);
  const width = Math.max(minTextColumns, columns - indent - sign.length);
  const lines = [''];
  for (const segment of splitGraphemes(escapeControlChars(line.slice(sign.length)))) {
    const last = lines.length - 1;
    if (widthOf(lines[last] + segment) > width) lines.push(segment);
    else lines[last] += segment;
  }
  return lines.map((chunk, index) => ' '.repeat(indent) + (index === 0 ? sign : '  ') + chunk);
}

/** Cuts `text` to at most `columns`, and marks the cut with an ellipsis. */
export function truncateToWidth(text: string, columns: number): string {
  if (widthOf(text) <= columns) return text;
  let prefix = '';
  for (const grapheme of splitGraphemes(text)) {
    if (widthOf(prefix + grapheme) >= columns) break;
    prefix += grapheme;
  }
  return `${prefix}…`;
}

export function padEnd(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - widthOf(text)));
}
