import type { Language } from '../../../common/model/text.js';
import { type Cell, renderCsv, type Separator } from '../../../common/text/csv.js';
import type { StudentResult } from '../../../simulator/course/class-results.js';
import { type Course, courseLessons } from '../../../simulator/course/course.js';
import { courseWordings } from '../../wording/course-wordings.js';
import { countLessons, percent } from './tables.js';

/** Renders CSV with one row per student. */
export function renderResultsCsv(
  course: Course,
  students: readonly StudentResult[],
  language: Language,
  separator: Separator,
): string {
  const { columns, outOf } = courseWordings[language].results;
  const lessons = courseLessons(course);
  const questionCount = students[0]?.questions ?? 0;
  const challengeCount = students[0]?.challenges ?? 0;
  const hasOptionalWins = students.some(({ optionalWins }) => optionalWins);
  const heading = [
    columns.name,
    outOf(columns.read, countLessons(students[0])),
    outOf(columns.answered, questionCount),
    outOf(columns.right, questionCount),
    columns.percent,
    columns.outdated,
    columns.files,
    ...(challengeCount > 0 ? [outOf(columns.won, challengeCount)] : []),
    columns.checkPassed,
    columns.checkTotal,
    ...lessons.flatMap((lesson) => [
      `${lesson.id}: ${columns.read}`,
      ...(lesson.questions.length > 0 ? [`${lesson.id}: ${outOf(columns.right, lesson.questions.length)}`] : []),
    ]),
    // This column comes last, so that the others stay in place when a student wins an optional challenge.
    ...(hasOptionalWins ? [columns.optionalWon] : []),
  ];
  const rows = students.map((student): Cell[] => [
    student.name,
    student.read,
    student.answered,
    student.right,
    percent(student.right, student.questions),
    student.outdated,
    student.files.length,
    ...(challengeCount > 0 ? [student.wins.length] : []),
    student.check?.passed ?? null,
    student.check?.total ?? null,
    ...student.lessons.flatMap((lesson) => {
      const score = lesson.answered > 0 ? lesson.right : null;
      return [Number(lesson.isRead), ...(lesson.questions > 0 ? [score] : [])];
    }),
    ...(hasOptionalWins ? [student.optionalWins?.length ?? 0] : []),
  ]);
  return renderCsv([heading, ...rows], separator);
}
