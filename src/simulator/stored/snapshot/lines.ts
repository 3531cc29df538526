/** Layout helpers for snapshots. They never wrap, so a changed word changes only one line. */
import { padEnd, widthOf } from '../../../common/text/layout.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';

/** Escapes a text, collapses repeated spaces and drops a leading one. */
export function collapseSpaces(text: string): string {
  return escapeControlChars(text).replace(/ +/g, ' ').replace(/^ /, '');
}

export function line(indent: number, text: string): string {
  return (' '.repeat(indent) + collapseSpaces(text)).trimEnd();
}

/** Keeps the spaces of a diff line, which starts with `- `, `+ ` or two spaces. */
export function differenceLine(indent: number, text: string): string {
  return /^(?:[-+] | {2})/.test(text) ? ' '.repeat(indent) + escapeControlChars(text) : line(indent, text);
}

export function cell(value: string | null): string {
  return value === null ? 'NULL' : escapeControlChars(value);
}

export interface MarkedRow {
  /** The change marker: `+`, `~` or `-`. */
  readonly sign?: string;
  readonly cells: readonly string[];
}

/** Renders a table with two spaces between columns. */
export function renderTable(indent: number, header: readonly string[], body: readonly MarkedRow[]): string[] {
  const rows: MarkedRow[] = [{ cells: header.map(escapeControlChars) }, ...body];
  const columnCount = Math.max(...rows.map(({ cells }) => cells.length));
  if (columnCount === 0) return [];
  const widths = Array.from({ length: columnCount }, (_, column) =>
    Math.max(1, ...rows.map(({ cells }) => widthOf(cells[column] ?? ''))),
  );
  return rows.map(({ sign = '', cells }) => {
    const padded = widths.map((width, column) => padEnd(cells[column] ?? '', width));
    return `${' '.repeat(indent)}${sign.padEnd(2)}${padded.join('  ')}`.trimEnd();
  });
}
