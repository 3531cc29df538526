import { textOffset } from '../model/sql.ts';
import { blankUnsafe } from './visible.ts';

const minWidth = 20;
/** A long line is cut so that this many columns remain before the caret. */
const contextColumns = 10;

/** The SQL line with the error, and a caret under it. `position` comes from PostgreSQL and counts characters from 1. */
export function statementFrame(statement: string, position: number, columns: number): string[] {
  const offset = textOffset(statement, position);
  const start = statement.slice(0, offset).lastIndexOf('\n') + 1;
  const end = statement.indexOf('\n', offset);
  // Tabs and invisible characters become spaces, to keep the caret aligned.
  const line = blankUnsafe(statement.slice(start, end < 0 ? statement.length : end));
  const width = Math.max(minWidth, columns - 2);
  const column = offset - start;
  const firstShownColumn = column > width - contextColumns ? column - contextColumns : 0;
  const trimmed = line.slice(firstShownColumn, firstShownColumn + width).trimEnd();
  return [trimmed, `${' '.repeat(column - firstShownColumn)}^`];
}
