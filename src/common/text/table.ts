import Table from 'cli-table3';
import { sum } from '../base/sum.ts';
import { widthOf, wrapValue } from './layout.ts';

export interface GridRow {
  /** A one-character marker before the row, such as `+` for an insert. */
  readonly sign?: string;
  readonly cells: readonly string[];
  /** Colors the whole row. Applied to each line after layout. */
  readonly paint?: (text: string) => string;
}

const gap = 2;
const signWidth = 2;

/** Tables have no borders, so that five columns fit on an 80-column terminal. */
const borders = [
  'top',
  'top-mid',
  'top-left',
  'top-right',
  'bottom',
  'bottom-mid',
  'bottom-left',
  'bottom-right',
  'left',
  'left-mid',
  'mid',
  'mid-mid',
  'right',
  'right-mid',
];
const chars = { ...Object.fromEntries(borders.map((name) => [name, ''])), middle: ' '.repeat(gap) };

/** Without the empty lists cli-table3 colors heads and borders, even into a pipe. */
const style = { head: [], border: [], 'padding-left': 0, 'padding-right': 0, compact: true };

/**
 * Renders a table whose first row is the header. Cells wrap at spaces and are never truncated. If a word would have to
 * break, each row becomes a list of header and value pairs instead.
 */
export function renderTextTable(rows: readonly GridRow[], indent: number, columns: number): string[] {
  const naturalWidths = columnWidths(rows, longestLine);
  if (naturalWidths.length === 0) return [];
  const available = availableWidth(naturalWidths.length, indent, columns);
  const widths =
    naturalWidths.length === 1 ? [available] : shrinkToFit(naturalWidths, columnWidths(rows, longestWord), available);
  return widths ? drawTable(rows, widths, indent) : drawAsList(rows, indent, columns);
}

/** Whether the table fits without wrapping any cell. */
export function tableFits(rows: readonly GridRow[], indent: number, columns: number): boolean {
  const naturalWidths = columnWidths(rows, longestLine);
  return sum(naturalWidths) <= availableWidth(naturalWidths.length, indent, columns);
}

/** The cells are wrapped here, because cli-table3 cuts a word that is longer than its column. */
function drawTable(rows: readonly GridRow[], widths: readonly number[], indent: number): string[] {
  const wrapped = rows.map(({ cells }) => widths.map((width, column) => wrapValue(cells[column] ?? '', width)));
  const table = new Table({ chars, style });
  for (const cells of wrapped) table.push(cells.map((lines) => lines.join('\n') || ' '));
  const lines = table.toString().split('\n');
  return rows.flatMap(({ sign = '', paint = (text) => text }, index) => {
    const height = Math.max(...(wrapped[index] ?? []).map(({ length }) => length));
    return lines.splice(0, height).map((line, lineIndex) => {
      const text = ((lineIndex === 0 ? sign : '').padEnd(signWidth) + line).trimEnd();
      return text === '' ? '' : ' '.repeat(indent) + paint(text);
    });
  });
}

function drawAsList([header, ...rows]: readonly GridRow[], indent: number, columns: number): string[] {
  const names = header?.cells ?? [];
  const available = availableWidth(2, indent, columns);
  const width = Math.min(Math.max(1, ...names.map(widthOf)), Math.floor(available / 2));
  return rows.flatMap((row) => {
    // A sign marks the start of each row.
    const sign = row.sign || (rows.length > 1 ? '·' : '');
    const pairs = row.cells.map((cell, column) => ({
      ...row,
      sign: column === 0 ? sign : '',
      cells: [names[column] ?? '', cell],
    }));
    return drawTable(pairs, [width, available - width], indent);
  });
}

function columnWidths(rows: readonly GridRow[], measure: (cell: string) => number): number[] {
  const count = Math.max(0, ...rows.map(({ cells }) => cells.length));
  return Array.from({ length: count }, (_, column) =>
    Math.max(1, ...rows.map(({ cells }) => measure(cells[column] ?? ''))),
  );
}

function longestLine(cell: string): number {
  return Math.max(...cell.split('\n').map(widthOf));
}

/** A comma also ends a word, because compact JSON has no spaces. */
function longestWord(cell: string): number {
  return cell.split(/[ \n]|(?<=,)/).reduce((longest, word) => Math.max(longest, widthOf(word)), 0);
}

function availableWidth(columnCount: number, indent: number, columns: number): number {
  return columns - indent - signWidth - gap * (columnCount - 1);
}

/** Shrinks the widest columns until the table fits. Returns null if even `minWidths` do not fit. */
function shrinkToFit(
  naturalWidths: readonly number[],
  minWidths: readonly number[],
  available: number,
): number[] | null {
  if (sum(minWidths) > available) return null;
  const widths = naturalWidths.map((width) => Math.min(width, available));
  while (sum(widths) > available) {
    const shrinkable = widths.map((width, column) => (width > (minWidths[column] ?? 0) ? width : 0));
    const widest = Math.max(...shrinkable);
    widths[shrinkable.indexOf(widest)] = widest - 1;
  }
  return widths;
}
