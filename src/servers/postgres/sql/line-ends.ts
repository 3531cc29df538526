import { isString } from './code.ts';
import { tokenize } from './lexer.ts';
import { applyEdits } from './rewritten-sql.ts';

/**
 * Converts the line ends of an SQL file to LF. A CR inside a string is data and stays, unless every line of the file ends
 * that way.
 */
export function normalizeLineEnds(file: string): string {
  if (!file.includes('\r')) return file;
  const text = /(?<!\r)\n/.test(file) ? file : file.replaceAll('\r\n', '\n');
  // A lone CR may end a comment. The replacement keeps the offsets.
  const strings = tokenize(text.replace(/\r(?!\n)/g, '\n')).filter(isString);
  const between = [0, ...strings.map(({ end }) => end)].map((start, index) => {
    const end = strings[index]?.start ?? text.length;
    return { start, end, text: text.slice(start, end) };
  });
  const endsLinesWithCr = !text.includes('\n') && between.some((part) => part.text.includes('\r'));
  if (endsLinesWithCr) return text.replaceAll('\r', '\n');
  const converted = between.map((part) => ({ ...part, text: part.text.replace(/\r\n?/g, '\n') }));
  return applyEdits(text, converted).text;
}
