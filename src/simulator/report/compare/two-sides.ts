import { widthOf } from '../../../common/text/layout.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { Formatter } from '../formatter.ts';
import type { Comparison } from './comparison.ts';

const separator = ' │ ';
/** Below this width, tables wrap too much, so the two sides are stacked vertically. */
const minSideColumns = 58;
/** Matches the default width of the `run` report. */
const maxSideColumns = 80;

/** The formatter for the lines of one side. It is `format` itself unless two sides fit next to each other. */
export function sideFormat(format: Formatter): Formatter {
  const columns = Math.min(maxSideColumns, Math.floor((format.columns - separator.length) / 2));
  return columns < minSideColumns ? format : new Formatter(format.language, { ...format.options, columns });
}

/** Puts the lines of each side under its variant's name. */
export function renderTwoSides(
  variants: Comparison['variants'],
  left: readonly string[],
  right: readonly string[],
  format: Formatter,
): string[] {
  const { columns } = sideFormat(format);
  const titleRule = (name: string) => {
    const title = `── ${escapeControlChars(name)} `;
    const remainingWidth = Math.min(columns, maxSideColumns) - widthOf(title);
    return format.paint.changed(title + '─'.repeat(Math.max(2, remainingWidth)));
  };
  const leftLines = [titleRule(variants.left.name), ...left];
  const rightLines = [titleRule(variants.right.name), ...right];
  if (columns === format.columns) return [...leftLines, ...rightLines];
  return Array.from({ length: Math.max(leftLines.length, rightLines.length) }, (_, index) => {
    const line = leftLines[index] ?? '';
    const padding = ' '.repeat(Math.max(0, columns - widthOf(stripColors(line))));
    return `${line}${padding}${separator}${rightLines[index] ?? ''}`.trimEnd();
  });
}

/** Marks the indented lines that `others` lacks. Spaces do not count: a table's columns may be wider on one side. */
export function markDifferences(lines: readonly string[], others: readonly string[]): string[] {
  const normalizeLine = (line: string) => stripColors(line).replace(/ +/g, ' ');
  const otherLines = new Set(others.map(normalizeLine));
  return lines.map((line) =>
    stripColors(line).startsWith('  ') && !otherLines.has(normalizeLine(line)) ? line.replace(' ', '≠') : line,
  );
}

function stripColors(line: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: colours are escape sequences.
  return line.replace(/\u001b\[\d+m/g, '');
}
