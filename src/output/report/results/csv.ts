import type { Language } from '../../../common/model/text.js';
import { escapeControlChars } from '../../../common/text/visible.js';
import type { StudentResult } from '../../../simulator/course/class-results.js';
import { type Course, courseLessons } from '../../../simulator/course/course.js';
import { courseWordings } from '../../wording/course-wordings.js';
import { countLessons, percent } from './tables.js';

export type Separator = 'comma' | 'semicolon';

/** Null is an empty cell. Numbers must be integers, because Excel parses decimals by locale and reads 2/3 as a date. */
type Cell = string | number | null;

/**
 * Renders CSV with one row per student. Excel needs the BOM to detect UTF-8, and a `sep=` line would make it ignore the
 * BOM.
 */
export function renderResultsCsv(
  course: Course,
  students: readonly StudentResult[],
  language: Language,
  separator: Separator,
): string {
  const { columns, outOf } = courseWordings[language].results;
  const lessons = courseLessons(course);
  const questions = students[0]?.questions ?? 0;
  const challenges = students[0]?.challenges ?? 0;
  const heading = [
    columns.name,
    outOf(columns.read, countLessons(students[0])),
    outOf(columns.answered, questions),
    outOf(columns.right, questions),
    columns.percent,
    columns.outdated,
    columns.files,
    ...(challenges > 0 ? [outOf(columns.won, challenges)] : []),
    columns.checkPassed,
    columns.checkTotal,
    ...lessons.flatMap(({ id, questions: { length } }) => [
      `${id}: ${columns.read}`,
      ...(length > 0 ? [`${id}: ${outOf(columns.right, length)}`] : []),
    ]),
  ];
  const rows = students.map((student): Cell[] => [
    student.name,
    student.read,
    student.answered,
    student.right,
    percent(student.right, student.questions),
    student.outdated,
    student.files.length,
    ...(challenges > 0 ? [student.wins.length] : []),
    student.check?.passed ?? null,
    student.check?.total ?? null,
    ...student.lessons.flatMap((lesson) => [
      Number(lesson.isRead),
      ...(lesson.questions > 0 ? [lesson.answered > 0 ? lesson.right : null] : []),
    ]),
  ]);
  const lines = [heading, ...rows].map((row) => row.map(cellText).join(separator === 'comma' ? ',' : ';'));
  return `\ufeff${lines.join('\r\n')}\r\n`;
}

/**
 * Matches the start of a formula, including full-width signs. Also matches after a comma or semicolon, where a cell
 * begins if the spreadsheet expects the other separator.
 */
const formulaStart = /(^|[,;])(?=[\s"]*[=+\-@＝＋－＠])/g;

/** Matches text that a spreadsheet would convert to a date or a different number, such as 007 or 12-05. */
const numberLike = /^(?![1-9]\d{0,10}$)\d[\d\s.,:/e%+-]*$/i;

function cellText(cell: Cell): string {
  if (typeof cell !== 'string') return String(cell ?? '');
  const text = escapeControlChars(cell).replace(formulaStart, "$1'");
  return `"${numberLike.test(text) ? "'" : ''}${text.replaceAll('"', '""')}"`;
}
