// Narrows unique keys. A key that lacks a column takes different facts for duplicates.

import { findPhrases } from '../../../servers/postgres/sql/phrases.ts';
import { summarizeSql } from '../../../servers/postgres/sql/summary.ts';
import { listItems } from '../../../servers/postgres/sql/tree.ts';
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

const keyStart = ['primary key (', 'unique nulls? not? distinct? (', 'unique index'];
const conflictTargetStart = ['on conflict ('];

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

/** Finds the first list in or after each of the phrases. */
function findColumnLists({ text }: Line, phrases: readonly string[]): ColumnList[] {
  return findPhrases(text, ...phrases).flatMap((match) => {
    const list = [...match.nodes, ...match.listFollowing()].find(({ children }) => children);
    if (!list?.closed) return [];
    const columns = listItems(list).map((item) => text.slice(item[0]?.start, item.at(-1)?.end));
    const filter: ColumnList['filter'] = (isKept) =>
      text.slice(0, list.start + 1) + columns.filter(isKept).join(', ') + text.slice(list.end - 1);
    return { columns, filter };
  });
}
