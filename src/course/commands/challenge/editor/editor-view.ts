import { splitGraphemes, widthOf } from '../../../../common/text/layout.ts';
import { escapeControlChars } from '../../../../common/text/visible.ts';
import type { Formatter } from '../../../../simulator/report/formatter.ts';
import { highlight } from '../../../report/challenge/highlight.ts';
import { lineMargin, paintSpans } from '../../../report/challenge/parts.ts';
import type { TextState } from './text-buffer.ts';

export interface CodeView {
  readonly rows: readonly string[];
  /** The 0-based screen position within `rows`. */
  readonly cursor: { readonly row: number; readonly column: number };
}

const toVisible = (text: string) => escapeControlChars(text.replaceAll('\t', '  '));

/** Numbers, colors and wraps the lines. Unlike a report, it keeps every space, because the cursor may stand on one. */
export function renderCode(
  state: TextState,
  markedLines: readonly number[],
  columns: number,
  format: Formatter,
): CodeView {
  const lines = state.lines.map(toVisible);
  const spans = highlight(lines.join('\n'));
  const cursorOffset = toVisible((state.lines[state.row] ?? '').slice(0, state.column)).length;
  const rows: string[] = [];
  let cursor = { row: 0, column: 0 };
  for (const [index, line] of lines.entries()) {
    const isMarked = markedLines.includes(index + 1);
    const margin = lineMargin(index + 1, isMarked);
    const paintMargin = isMarked ? format.paint.warning : format.paint.quiet;
    // The last column stays free for the cursor.
    const starts = findRowStarts(line, columns - margin.length - 1);
    for (const [rowIndex, start] of starts.entries()) {
      if (index === state.row && start <= cursorOffset)
        cursor = { row: rows.length, column: margin.length + widthOf(line.slice(start, cursorOffset)) };
      const gutter = rowIndex === 0 ? paintMargin(margin) : ' '.repeat(margin.length);
      rows.push(gutter + paintSpans(spans[index] ?? [], format, start, starts[rowIndex + 1]));
    }
  }
  return { rows, cursor };
}

/** Breaks after a space if the row has one. */
function findRowStarts(line: string, columns: number): number[] {
  const starts = [0];
  let start = 0;
  let wordStart = 0;
  let offset = 0;
  let width = 0;
  for (const grapheme of splitGraphemes(line)) {
    if (width + widthOf(grapheme) > columns) {
      start = wordStart > start ? wordStart : offset;
      starts.push(start);
      width = widthOf(line.slice(start, offset));
    }
    width += widthOf(grapheme);
    offset += grapheme.length;
    if (grapheme === ' ') wordStart = offset;
  }
  return starts;
}

/** Fills pages of `height` rows with whole blocks, and splits only a block that is taller than a page. */
export function splitIntoPages(blocks: readonly (readonly string[])[], height: number): string[][] {
  const pages: string[][] = [];
  for (const block of blocks) {
    for (let start = 0; start < block.length; start += height) {
      const lines = block.slice(start, start + height);
      const page = pages.at(-1);
      if (page && page.length + lines.length <= height) page.push(...lines);
      else pages.push(lines);
    }
  }
  return pages;
}
