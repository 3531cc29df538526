import type { Language } from '../model/text.ts';
import { escapeControlChars } from './visible.ts';

export type Separator = 'comma' | 'semicolon';

/** What Excel expects in each language. */
export const defaultSeparators: Readonly<Record<Language, Separator>> = { en: 'comma', ru: 'semicolon' };

/**
 * Null is an empty cell. Numbers must be integers, because Excel parses decimals by locale and reads 2/3 as a date.
 * `verbatim` is for trusted text that another program must get unchanged.
 */
export type Cell = string | number | null | { readonly verbatim: string };

/**
 * Renders CSV whose text stays text in a spreadsheet. Excel needs the BOM to detect UTF-8, and a `sep=` line would make
 * it ignore the BOM.
 */
export function renderCsv(rows: readonly (readonly Cell[])[], separator: Separator): string {
  const lines = rows.map((row) => row.map(cellText).join(separator === 'comma' ? ',' : ';'));
  return `\ufeff${lines.join('\r\n')}\r\n`;
}

/**
 * Matches the start of a formula, including full-width signs. Also matches after a comma or semicolon, where a cell
 * begins if the spreadsheet expects the other separator.
 */
const formulaStart = /(^|[,;])(?=[\s"]*[=+\-@＝＋－＠])/g;

/** Matches text that a spreadsheet would convert to a date or a different number, such as 007 or 12-05. */
const numberLike = /^(?![1-9]\d{0,10}$)\d[\d\s.,:/e%+-]*$/i;

/** A spreadsheet cannot evaluate an ordinary email address, even one that starts with a sign. */
const ordinaryEmail = /^[\w.+-]*\w@[\w.-]+$/;

/** Whether the text is unsafe in a `verbatim` cell. */
export function mayBeFormula(text: string): boolean {
  return text !== '-' && text.search(formulaStart) >= 0 && !ordinaryEmail.test(text);
}

function cellText(cell: Cell): string {
  if (cell === null || typeof cell === 'number') return String(cell ?? '');
  if (typeof cell !== 'string') return `"${cell.verbatim.replaceAll('"', '""')}"`;
  const text = escapeControlChars(cell).replace(formulaStart, "$1'");
  return `"${numberLike.test(text) ? "'" : ''}${text.replaceAll('"', '""')}"`;
}

/** Stops before a row with a quoted cell that is not closed, or that has text after its closing quote. */
export function parseCsv(text: string, separator: string): { rows: string[][]; isComplete: boolean } {
  const cell = new RegExp(
    `(?: *"([^"]*(?:""[^"]*)*)" *|(?!")([^${separator}\\r\\n]*))(${separator}|\\r\\n?|\\n|$)`,
    'gy',
  );
  const rows: string[][] = [];
  const row: string[] = [];
  for (const [, quoted, plain = '', end] of text.replace(/^\ufeff/, '').matchAll(cell)) {
    row.push(quoted?.replaceAll('""', '"') ?? plain);
    if (end !== separator) rows.push(row.splice(0));
    if (end === '') return { rows, isComplete: true };
  }
  return { rows, isComplete: false };
}
