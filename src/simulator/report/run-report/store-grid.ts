import type { GridRow } from '../../../common/text/table.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import type { StoreRow } from '../../stored/state-rows.ts';
import { type Formatter, indent } from '../formatter.ts';

export interface ShownRow extends StoreRow {
  /** Whether the row or record violates an invariant in this step. */
  readonly isViolating?: boolean;
}

export function omittedNote(omitted: number, text: (count: number) => string, format: Formatter): string[] {
  return omitted > 0 ? format.item(text(omitted), indent + 2).map(format.paint.quiet) : [];
}

export function drawTable(header: readonly string[], rows: readonly ShownRow[], format: Formatter): string[] {
  return format.table(gridRows(header, rows, format));
}

export function gridRows(header: readonly string[], rows: readonly ShownRow[], format: Formatter): GridRow[] {
  const { added, changed, removed, quiet, bad } = format.paint;
  const paints = { '+': added, '~': changed, '-': removed };
  const body = rows.map(({ sign, values, isViolating }) => {
    // Keep a row without columns visible.
    const cells = values.length === 0 ? ['()'] : values.map((value) => format.value(value));
    if (isViolating) return { sign: '✗', cells, paint: bad };
    return sign === '' ? { cells } : { sign, cells, paint: paints[sign] };
  });
  return [{ cells: header.map(escapeControlChars), paint: quiet }, ...body];
}
