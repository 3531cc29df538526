import type { Language } from '../../common/model/text.ts';
import { type Cell, renderCsv, type Separator } from '../../common/text/csv.ts';
import { type Course, courseLessons } from '../../simulator/catalog/course.ts';
import { courseWordings } from '../messages/course-wordings.ts';
import type { StudentResult } from './class-results.ts';
import type { Gradebook } from './gradebook.ts';
import { describeReported, describeResult, findUngradedFile } from './status.ts';
import { countLessons, percent } from './tables.ts';

/**
 * Renders CSV with one row per student: the name, the grades, and the self-reported columns. Without grades, the
 * headings have no mark, because spreadsheets that were made for earlier releases refer to them.
 */
export function renderResultsCsv(
  course: Course,
  { students, assignments }: Pick<Gradebook, 'students' | 'assignments'>,
  language: Language,
  separator: Separator,
): string {
  const { columns, outOf, selfReported, summary } = courseWordings[language].results;
  const hasResultsFiles = students.some(({ files }) => files.length > 0);
  const reported = hasResultsFiles ? selfReportedColumns(course, students, language) : { heading: [], rows: [] };
  const hasReports = students.some(({ reportedGrades }) => reportedGrades.length > 0);
  const hasUngraded = students.some(({ ungraded }) => ungraded.length > 0);
  const heading = [
    columns.name,
    ...assignments.flatMap(({ id, cases }) =>
      [outOf(columns.score, cases.length), columns.result, columns.file].map((column) => `${id}: ${column}`),
    ),
    ...(assignments.length > 0 ? reported.heading.map(selfReported) : reported.heading),
    ...(hasReports ? [selfReported(columns.reports)] : []),
    ...(hasUngraded ? [summary.statuses['not-graded']] : []),
  ];
  const rows = students.map((student, index): Cell[] => [
    student.name,
    ...assignments.flatMap(({ id }) => {
      const grade = student.grades.find(({ assignment }) => assignment === id);
      if (grade) return [grade.score, describeResult(grade, language), grade.file];
      const file = findUngradedFile(student, id);
      return file === undefined ? [null, null, null] : [null, summary.statuses['not-graded'], file];
    }),
    ...(reported.rows[index] ?? []).map((cell) => (student.files.length > 0 ? cell : null)),
    ...(hasReports
      ? [student.reportedGrades.map((grade) => describeReported(grade, language)).join('; ') || null]
      : []),
    ...(hasUngraded ? [student.ungraded.map(({ file }) => file).join('; ') || null] : []),
  ]);
  return renderCsv([heading, ...rows], separator);
}

function selfReportedColumns(
  course: Course,
  students: readonly StudentResult[],
  language: Language,
): { heading: string[]; rows: Cell[][] } {
  const { columns, outOf } = courseWordings[language].results;
  const lessons = courseLessons(course);
  const questionCount = students[0]?.questions ?? 0;
  const challengeCount = students[0]?.challenges ?? 0;
  const hasOptionalWins = students.some(({ optionalWins }) => optionalWins);
  const heading = [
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
  return { heading, rows };
}
