import { launchCommand, withLauncher } from '../common/api/launcher.ts';
import { widthOf } from '../common/text/layout.ts';
import { escapeCiCommands, escapeMultiline } from '../common/text/visible.ts';

/** A word, or a phrase in double quotes with the punctuation around it. */
const wordPattern = /(?:"[^"]*"|\S)+/g;
/** Indented lines hold commands and quoted output. A code frame has a gutter, such as `12 |`. */
const verbatimLine = /^(?:\s|\d+ \|)/;

/** Breaks only between words. A path, a quotation and a command after a colon stay whole, so that they can be copied. */
function wrapLine(line: string, columns: number): string[] {
  if (verbatimLine.test(line) || widthOf(line) <= columns) return [line];
  const colon = line.indexOf(`: ${launchCommand()} `);
  if (colon >= 0) return [...wrapLine(line.slice(0, colon + 1), columns), ` ${line.slice(colon + 1)}`];
  const lines: string[] = [];
  for (const word of line.match(wordPattern) ?? []) {
    const fits = lines.length > 0 && widthOf(`${lines.at(-1)} ${word}`) <= columns;
    lines.push(fits ? `${lines.pop()} ${word}` : word);
  }
  return lines;
}

/**
 * Use this for every message to stderr. Messages may quote user input, so it escapes control characters and CI workflow
 * commands. It wraps lines only on a terminal, so that a log can be searched.
 */
export function writeStderr(text: string): void {
  const { isTTY, columns } = process.stderr;
  const lines = escapeMultiline(withLauncher(text)).split('\n');
  const wrapped = isTTY && columns > 0 ? lines.flatMap((line) => wrapLine(line, columns)) : lines;
  process.stderr.write(escapeCiCommands(wrapped.join('\n')));
}
