// Narrows unique keys. A key that lacks a column takes different facts for duplicates.

import { summarizeSql } from '../../../simulator/scenario/sql-summary.ts';
import { type Line, splitCode } from './lines.ts';

/** The parenthesized columns or expressions of a key in a line. */
interface ColumnList {
  readonly columns: readonly string[];
  /** Returns the line with only the columns for which `isKept` is true. */
  filter(isKept: (column: string) => boolean): string;
}

export interface NarrowedKey {
  readonly name: string;
  /** The line of the schema, with the narrower key. */
  readonly text: string;
  /** Narrows each ON CONFLICT that names the key, because PostgreSQL would reject it. Null if `code` has none. */
  adaptCode(code: string): string | null;
}

const keyStart = /\b(?:PRIMARY KEY|UNIQUE(?: NULLS (?:NOT )?DISTINCT| INDEX [^(]*)?) ?\(/gi;
const conflictTargetStart = /\bON CONFLICT ?\(/gi;

/** Lists each key of several columns without each of them. */
export function narrowKeys(line: Line): NarrowedKey[] {
  const keys = findColumnLists(line, keyStart).filter(({ columns }) => columns.length > 1);
  return keys.flatMap((key) =>
    key.columns.map((dropped) => {
      const isKept = (column: string) => column.toLowerCase() !== dropped.toLowerCase();
      const adaptLine = (codeLine: Line) => {
        const target = findColumnLists(codeLine, conflictTargetStart).find((list) => toSet(list) === toSet(key));
        return target && mayWriteTable(codeLine, line) ? target.filter(isKept) : codeLine.text;
      };
      return {
        name: `drop ${dropped} from the key (${key.columns.join(', ')}) in ${line.label}`,
        text: key.filter(isKept),
        adaptCode: (code: string) => {
          const lines = splitCode(code);
          return lines.every((codeLine) => adaptLine(codeLine) === codeLine.text)
            ? null
            : lines.map(adaptLine).join('\n');
        },
      };
    }),
  );
}

function toSet({ columns }: ColumnList): string {
  return columns
    .map((column) => column.toLowerCase())
    .sort()
    .join();
}

function mayWriteTable(statement: Line, definition: Line): boolean {
  const { table } = summarizeSql(statement.text);
  const words = definition.text.toLowerCase().split(/[\s().";]/);
  return table === null || words.includes(table.toLowerCase().split('.').at(-1) ?? '');
}

/** `start` matches up to and including the opening parenthesis. */
function findColumnLists({ text, masked }: Line, start: RegExp): ColumnList[] {
  return [...masked.matchAll(start)].map(({ 0: prefix, index }) => {
    const from = index + prefix.length;
    const ends = findItemEnds(masked, from);
    const starts = [from, ...ends.map((end) => end + 1)];
    const columns = ends.map((end, at) => text.slice(starts[at], end).trim());
    return {
      columns,
      filter: (isKept) => text.slice(0, from) + columns.filter(isKept).join(', ') + text.slice(ends.at(-1)),
    };
  });
}

/** The offsets of a list's own commas, and of its closing parenthesis. */
function findItemEnds(masked: string, from: number): number[] {
  const ends: number[] = [];
  let depth = 1;
  for (let offset = from; offset < masked.length && depth > 0; offset++) {
    if (masked[offset] === '(') depth++;
    else if (masked[offset] === ')') depth--;
    if (depth === 0 || (depth === 1 && masked[offset] === ',')) ends.push(offset);
  }
  return ends;
}
