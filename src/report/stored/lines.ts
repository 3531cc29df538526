/** Stored text breaks no line, so that nothing flows when a word changes. */
import { padEnd, widthOf } from '../text/layout.js';
import { visible } from '../text/visible.js';

/** A text with single blanks between its words. */
export function spaced(text: string): string {
  return visible(text).replace(/ +/g, ' ').replace(/^ /, '');
}

export function line(indent: number, text: string): string {
  return (' '.repeat(indent) + spaced(text)).trimEnd();
}

/** A line of a difference keeps its blanks; it begins with a sign or with two blanks. */
export function differenceLine(indent: number, text: string): string {
  return /^(?:[-+] | {2})/.test(text) ? ' '.repeat(indent) + visible(text) : line(indent, text);
}

export function cell(value: string | null): string {
  return value === null ? 'NULL' : visible(value);
}

export interface SignedRow {
  /** What has changed about the row. */
  readonly sign?: string;
  readonly cells: readonly string[];
}

/** Columns with two blanks between them. */
export function columns(indent: number, header: readonly string[], body: readonly SignedRow[]): string[] {
  const rows: SignedRow[] = [{ cells: header.map(visible) }, ...body];
  const count = Math.max(...rows.map(({ cells }) => cells.length));
  if (count === 0) return [];
  const widths = Array.from({ length: count }, (_, column) =>
    Math.max(1, ...rows.map(({ cells }) => widthOf(cells[column] ?? ''))),
  );
  return rows.map(({ sign = '', cells }) => {
    const padded = widths.map((width, column) => padEnd(cells[column] ?? '', width));
    return `${' '.repeat(indent)}${sign.padEnd(2)}${padded.join('  ')}`.trimEnd();
  });
}
