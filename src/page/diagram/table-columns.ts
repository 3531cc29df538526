import type { Row, SqlValue } from '../../common/model/sql.ts';
import { shortenIds } from './short-id.ts';

export interface Column {
  readonly index: number;
  readonly name: string;
  /** The width in pixels. */
  readonly width: number;
  /** Columns with a higher rank are hidden first. */
  readonly rank: number;
  shorten(value: SqlValue): string;
  isShownInFull(value: SqlValue): boolean;
}

const timestamp = /^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d(?:\.\d{1,3})?)(?:\+00|Z)?$/;
/** Columns up to this rank are informative: they identify a row, change over time, or differ between rows. */
const lastInformativeRank = 3;
const maxCharacters = 24;
const maxHolderCharacters = 10;
/** `value` and `heading` are per character. */
const pixels = { value: 7.9, heading: 6.7, padding: 10, sign: 18, lockIcon: 12 };

/** Returns the width of the first column, which shows the change symbol and the session that locks the row. */
export function firstColumnWidth({ holderLength }: { readonly holderLength: number }): number {
  if (holderLength === 0) return pixels.sign;
  return pixels.sign + pixels.lockIcon + Math.ceil(Math.min(holderLength, maxHolderCharacters) * pixels.value);
}

/** Sizes and ranks the columns using every row in the whole run, so that they do not move between steps. */
export function describeColumns(names: readonly string[], rows: readonly Row[], updatedColumns: Set<number>): Column[] {
  return names.map((name, index) => {
    const values = [...new Set(rows.map((row) => row[index] ?? null))];
    const days = new Set(values.flatMap((value) => timestamp.exec(value ?? '')?.[1] ?? []));
    const isFolded = (value: SqlValue) => value !== null && value.length > maxCharacters && value.startsWith('{');
    const shorten = (value: SqlValue) => {
      if (isFolded(value)) return '{…}';
      return shortenIds(value ?? 'NULL').replace(timestamp, days.size > 1 ? '$1 $2' : '$2');
    };
    const longest = values.reduce((max, value) => Math.max(max, shorten(value).length), 0);
    const textWidth = Math.max(Math.min(longest, maxCharacters) * pixels.value, name.length * pixels.heading);
    const isMainId = index === Math.max(0, names.indexOf('event_id'));
    const isOtherId = index === 0 || name === 'id';
    const isReadable = !values.some(isFolded);
    const distinguishesRows = values.length > 1 && days.size === 0 && isReadable;
    // The first criterion that a column meets is its rank.
    const criteria = [isMainId, updatedColumns.has(index), isOtherId, distinguishesRows, isReadable];
    const rank = criteria.includes(true) ? criteria.indexOf(true) : criteria.length;
    const isShownInFull = (value: SqlValue) =>
      value === null || (value.length <= maxCharacters && shorten(value) === value);
    return { index, name, width: Math.ceil(textWidth + pixels.padding), rank, shorten, isShownInFull };
  });
}

export function informativeWidth(columns: readonly Column[]): number {
  const ranked = columns.toSorted((one, other) => one.rank - other.rank);
  return ranked
    .filter(({ rank }, index) => index < 2 || rank <= lastInformativeRank)
    .reduce((sum, { width }) => sum + width, 0);
}

/** Picks the most informative columns that fit. The first two are always kept, because one column is rarely enough. */
export function fitColumns(columns: readonly Column[], width: number): Column[] {
  const keptColumns = new Set<Column>();
  let freeWidth = width;
  for (const column of columns.toSorted((one, other) => one.rank - other.rank)) {
    if (column.width > freeWidth && keptColumns.size >= 2) continue;
    keptColumns.add(column);
    freeWidth -= column.width;
  }
  return columns.filter((column) => keptColumns.has(column));
}
