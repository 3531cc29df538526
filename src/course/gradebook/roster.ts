// Reads a class list, as Moodle exports it or as a teacher keeps it in a spreadsheet.

import { parseCsv } from '../../common/text/csv.ts';
import { cleanName } from '../results-file.ts';

export interface RosterStudent {
  readonly name: string;
  /** The name without its patronymic or middle name, which Moodle's folders usually omit. */
  readonly shortName: string;
  /** The cells below `idHeadings`, without the spaces around them. */
  readonly ids: readonly string[];
}

export interface Roster {
  /** The headings of the columns with ids, logins and emails. */
  readonly idHeadings: readonly string[];
  readonly students: readonly RosterStudent[];
}

/** `row` is 1-based, as in a spreadsheet. */
export type RosterProblem =
  | { readonly problem: 'no-headings' | 'no-students' }
  | { readonly problem: 'broken-row' | 'no-name'; readonly row: number };

/** These match a heading's letters, in lowercase. */
const nameHeadings = {
  full: /^(?:fullname|student(?:name)?|(?:фио|фамилияи?имя(?:отчество)?)(?:студента|обучающегося)?|полноеимя|студент)$/,
  first: /^(?:(?:first|given)?name|имя)$/,
  middle: /^(?:middlename|patronymic|отчество.*)$/,
  last: /^(?:(?:last|sur|family)name|фамилия)$/,
};
const idHeading =
  /(?:\b|_|user|student)id\b|identifier|number|username|login|mail|идентификатор|номер|логин|почт|зач[её]т(?:к|ной)|билет/i;
/** Moodle's headings of grade items, such as `Quiz: Numbers (Real)`. A manual item has no prefix. */
const gradeHeading = /:.*\)$|\((?:real|percentage|letter|feedback|значение|процент|буква|отзыв)\)$/i;
/** A grade as Moodle exports it. A bare integer may be an id. */
const exportedGrade = /^(?:-|\d+[.,]\d+|[\d.,]+\s*%)$/;
/** In `Lab number 1`, the number belongs to the assignment. */
const assignmentNumber = /(?:number|номер)\s*\d+/i;
const email = /^\S+@\S+$/;

export function parseRoster(text: string): Roster | RosterProblem {
  // A title or Excel's `sep=;` may precede the headings. The right separator splits them into the most cells.
  const tables = [';', '\t', ','].flatMap((separator) => {
    const { rows: paddedRows, isComplete } = parseCsv(text, separator);
    const rows = paddedRows.map((row) => row.map((cell) => cell.trim()));
    const start = rows.findIndex((row) => findNameColumns(row).length > 0);
    return start < 0 ? [] : { rows, isComplete, start, headings: rows[start] ?? [] };
  });
  const [table] = tables.sort((one, other) => other.headings.length - one.headings.length);
  if (!table) return { problem: 'no-headings' };
  const { rows, isComplete, start, headings } = table;
  if (!isComplete) return { problem: 'broken-row', row: rows.length + 1 };
  const nameColumns = findNameColumns(headings);
  const idColumns = headings.flatMap((heading, column) => {
    const cells = rows.slice(start + 1).flatMap((row) => row[column] || []);
    return isIdColumn(heading, cells) ? column : [];
  });
  const students: RosterStudent[] = [];
  for (const [index, row] of rows.entries()) {
    if (index <= start || isBlank(row)) continue;
    if (!isBlank(row.slice(headings.length))) return { problem: 'broken-row', row: index + 1 };
    const parts = nameColumns.map((column) => row[column] ?? '');
    const name = cleanName(parts.join(' '));
    if (name === '') return { problem: 'no-name', row: index + 1 };
    students.push({ name, shortName: shorten(parts), ids: idColumns.map((column) => row[column] ?? '') });
  }
  if (students.length === 0) return { problem: 'no-students' };
  return { idHeadings: idColumns.map((column) => headings[column] ?? ''), students };
}

function isIdColumn(heading: string, filledCells: readonly string[]): boolean {
  if (filledCells.length === 0) return false;
  if (filledCells.every((cell) => email.test(cell))) return true;
  // Moodle translates the word in parentheses, so in other languages only the cells reveal a grade item.
  const hasGrades = heading.endsWith(')') && filledCells.every((cell) => exportedGrade.test(cell));
  if (hasGrades || gradeHeading.test(heading)) return false;
  return idHeading.test(heading.replace(assignmentNumber, ''));
}

/** Returns one column with the full name, or those of the first and last name, and then that of the middle name. */
function findNameColumns(headings: readonly string[]): number[] {
  const keys = headings.map((heading) => heading.toLowerCase().replace(/\P{L}/gu, ''));
  const find = (pattern: RegExp) => keys.flatMap((key, column) => (pattern.test(key) ? column : [])).slice(0, 1);
  const { full, first, middle, last } = nameHeadings;
  const parts = [...find(first), ...find(last)].sort((one, other) => one - other);
  return parts.length === 2 ? [...parts, ...find(middle)] : [...find(full), ...parts].slice(0, 1);
}

/** A surname may end like a patronymic, so only a name of three words loses one, and never its first. */
function shorten(parts: readonly string[]): string {
  const words = cleanName(parts.slice(0, 2).join(' ')).split(' ');
  const patronymic = words.findLastIndex((word) => /(?:ич|вна|чна)$/i.test(word));
  return (words.length === 3 && patronymic > 0 ? words.toSpliced(patronymic, 1) : words).join(' ');
}

function isBlank(cells: readonly string[]): boolean {
  return cells.every((cell) => cell === '');
}
