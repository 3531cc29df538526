import { type Language, toOneLine } from '../../common/model/text.ts';
import { padEnd, widthOf, wrap, wrapParagraph } from '../../common/text/layout.ts';
import { type ColorLevel, createPalette } from '../../common/text/paint.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { type Course, courseLessons } from '../../simulator/catalog/course.ts';
import { courseWordings } from '../messages/course-wordings.ts';
import type { CheckScore } from '../progress.ts';
import type { CourseResult, StudentResult } from './class-results.ts';
import { summarizeGrades } from './grade-summary.ts';
import type { Gradebook, GradebookRow } from './gradebook.ts';
import { describeGrade, describeReported, describeStatus, findUngradedFile } from './status.ts';
import type { WrongAnswer } from './wrong-answers.ts';

const columnGap = '  ';
const minFirstColumnWidth = 12;

interface Display {
  readonly columns: number;
  readonly color: ColorLevel;
}

/** Returns a percentage, rounded down so that only a full score is 100. Null if `whole` is 0. */
export function percent(part: number, whole: number): number | null {
  return whole === 0 ? null : Math.floor((100 * part) / whole);
}

/** The number of lessons that the totals include, which is the same for all students of a class. */
export function countLessons(result: CourseResult | undefined): number {
  return result?.lessons.filter(({ isCounted }) => isCounted).length ?? 0;
}

/** Renders the grades, and then what the students report. */
export function renderClassTable(
  course: Course,
  gradebook: Gradebook,
  wrongAnswers: readonly WrongAnswer[],
  language: Language,
  display: Display,
): string {
  const { students } = gradebook;
  const { size } = courseWordings[language].results;
  const reporting = students.filter(({ files }) => files.length > 0);
  const counts = size(students.length, countLessons(students[0]), students[0]?.questions ?? 0);
  return paragraphs([
    [...titleLines(course, language, display), ...(reporting.length > 0 ? [counts] : [])],
    ...gradeTables(gradebook, language, display),
    listUngraded(gradebook, language, display),
    listReports(students, language, display),
    ...(reporting.length > 0 ? selfReportedTables(course, reporting, wrongAnswers, language, display) : []),
  ]);
}

/** Splits the assignments into as many tables as the width requires. */
function gradeTables({ students, assignments }: Gradebook, language: Language, display: Display): string[][] {
  const { columns, gradedHeading, checkCases, summary } = courseWordings[language].results;
  const nameWidth = Math.min(Math.max(...students.map(({ name }) => widthOf(name))), display.columns / 3);
  const tables: string[][][] = [];
  let freeWidth = 0;
  for (const { id, cases } of assignments) {
    const cells = students.map((student) => {
      const grade = student.grades.find(({ assignment }) => assignment === id);
      if (grade) return describeGrade(grade, cases.length, language);
      return findUngradedFile(student, id) === undefined ? '-' : summary.statuses['not-graded'];
    });
    const column = [id, ...cells];
    const width = columnGap.length + Math.max(...column.map(widthOf));
    if (width > freeWidth) {
      tables.push([]);
      freeWidth = display.columns - Math.max(nameWidth, minFirstColumnWidth);
    }
    tables.at(-1)?.push(column);
    freeWidth -= width;
  }
  const checks = assignments.filter(({ kind }) => kind === 'check');
  const legend = checks.length > 1 ? checks.map(({ id, cases }) => checkCases(id, cases.join(', '))) : [];
  return [
    ...tables.map((table, tableIndex) => [
      ...(tableIndex === 0 ? [createPalette(display.color).heading(gradedHeading)] : []),
      ...renderTable(
        [columns.name, ...table.map(([id = '']) => id)],
        students.map(({ name }, index) => [name, ...table.map((column) => column[index + 1] ?? null)]),
        display,
      ),
    ]),
    legend.flatMap((line) => wrapParagraph(escapeControlChars(line), 0, display.columns)),
  ];
}

/** Lists the work that the grade tables do not show as ungraded, and the students who are in no other table. */
function listUngraded(gradebook: Gradebook, language: Language, display: Display): string[] {
  const { students, assignments } = gradebook;
  const { ungradedHeading } = courseWordings[language].results;
  const entries = summarizeGrades(gradebook).rows.flatMap((row, index) => {
    const isInTable = (id: string | null) =>
      assignments.some((assignment) => assignment.id === id) && !row.grades.some(({ assignment }) => assignment === id);
    const files = row.ungraded.flatMap(({ file, challenge }) => (isInTable(challenge) ? [] : file));
    if (files.length > 0) return `${row.name}: ${files.join(', ')}`;
    const isBlank = row.grades.length + row.ungraded.length === 0 && students[index]?.files.length === 0;
    return isBlank ? `${row.name}: ${describeStatus(row, language)}` : [];
  });
  return renderList(ungradedHeading, entries, display);
}

function listReports(students: readonly GradebookRow[], language: Language, display: Display): string[] {
  const entries = students.flatMap(({ name, reportedGrades }) => {
    const claims = reportedGrades.map((grade) => describeReported(grade, language));
    return claims.length > 0 ? `${name}: ${claims.join('; ')}` : [];
  });
  return renderList(courseWordings[language].results.reportsHeading, entries, display);
}

function renderList(heading: string, entries: readonly string[], { columns, color }: Display): string[] {
  if (entries.length === 0) return [];
  const lines = entries.flatMap((entry) => {
    const [first = '', ...rest] = wrap(escapeControlChars(entry), columns - 2);
    return [first, ...rest.map((line) => `  ${line}`)];
  });
  return [createPalette(color).heading(heading), ...lines];
}

/** Renders the students, then each lesson that counts or that somebody began, with its most common wrong answer. */
function selfReportedTables(
  course: Course,
  students: readonly StudentResult[],
  wrongAnswers: readonly WrongAnswer[],
  language: Language,
  display: Display,
): string[][] {
  const { columns, selfReportedHeading, wrongAnswer, notCounted } = courseWordings[language].results;
  const lessons = courseLessons(course)
    .map(({ id }, index) => ({ id, results: students.flatMap((student) => student.lessons[index] ?? []) }))
    .filter(({ results }) => results.some(({ isCounted, isRead, answered }) => isCounted || isRead || answered > 0));
  const countedLessons = countLessons(students[0]);
  const hasChallenges = students.some(({ challenges }) => challenges > 0);
  const hasOptionalWins = students.some(({ optionalWins }) => optionalWins);
  const studentHeading = [
    columns.name,
    columns.read,
    columns.answered,
    columns.right,
    columns.percent,
    ...(hasChallenges ? [columns.won] : []),
    ...(hasOptionalWins ? [columns.optionalWon] : []),
    columns.check,
  ];
  const byStudent = students.map(
    ({ name, read, answered, right, questions, wins, challenges, optionalWins, check }) => [
      name,
      read,
      answered,
      right,
      percent(right, questions),
      ...(hasChallenges ? [`${wins.length}/${challenges}`] : []),
      ...(hasOptionalWins ? [optionalWins?.length ?? 0] : []),
      checkCell(check),
    ],
  );
  const byLesson = lessons.map(({ id, results }) => {
    const readBy = results.filter(({ isRead }) => isRead).length;
    const answered = results.reduce((sum, result) => sum + result.answered, 0);
    const right = results.reduce((sum, result) => sum + result.right, 0);
    return [results[0]?.isCounted ? id : `${id} *`, readBy, answered, right];
  });
  const notes = lessons.map(({ id }) => {
    const commonWrongAnswer = wrongAnswers.find(({ lesson }) => lesson === id);
    return (
      commonWrongAnswer &&
      wrongAnswer(
        toOneLine(commonWrongAnswer.question[language]),
        toOneLine(commonWrongAnswer.answer[language]),
        commonWrongAnswer.chosenBy,
      )
    );
  });
  return [
    [createPalette(display.color).heading(selfReportedHeading), ...renderTable(studentHeading, byStudent, display)],
    renderTable([columns.lesson, columns.readBy, columns.answered, columns.right], byLesson, display, notes),
    lessons.length > countedLessons ? wrapParagraph(notCounted, 0, display.columns) : [],
  ];
}

export function renderOwnResults(
  course: Course,
  ownResult: CourseResult,
  language: Language,
  display: Display,
): string {
  const { columns, ...texts } = courseWordings[language].results;
  const rows = ownResult.lessons
    .filter(({ isRead, answered }) => isRead || answered > 0)
    .map(({ id, isRead, isCounted, answered, questions, right }) => [
      isCounted ? id : `${id} *`,
      isRead ? '✓' : null,
      `${answered}/${questions}`,
      right,
    ]);
  const hasOptional = ownResult.lessons.some(
    ({ isCounted, isRead, answered }) => !isCounted && (isRead || answered > 0),
  );
  const totals = [
    texts.ownSummary(ownResult.read, countLessons(ownResult), ownResult.answered, ownResult.questions, ownResult.right),
    ...(ownResult.challenges > 0 ? [texts.ownWins(ownResult.wins.length, ownResult.challenges)] : []),
    ...(ownResult.optionalWins ? [texts.ownOptionalWins(ownResult.optionalWins.length)] : []),
    ...(ownResult.check ? [texts.ownCheck(ownResult.check.passed, ownResult.check.total)] : []),
    ...(hasOptional ? [texts.notCounted] : []),
  ];
  return paragraphs([
    titleLines(course, language, display),
    renderTable([columns.lesson, columns.read, columns.answered, columns.right], rows, display),
    renderTable(
      [columns.challenge, columns.won],
      [...ownResult.wins, ...(ownResult.optionalWins ?? [])].map((id) => [id, '✓']),
      display,
    ),
    (isEmpty(ownResult) ? [texts.nothingYet] : totals).flatMap((line) => wrapParagraph(line, 0, display.columns)),
  ]);
}

export function isEmpty({ lessons, wins, optionalWins = [], check }: CourseResult): boolean {
  const hasLessons = lessons.some(({ isRead, answered }) => isRead || answered > 0);
  return !hasLessons && wins.length + optionalWins.length === 0 && check === null;
}

function checkCell(check: CheckScore | null): string | null {
  return check && `${check.passed}/${check.total}`;
}

function titleLines({ title }: Course, language: Language, { columns, color }: Display): string[] {
  return wrapParagraph(toOneLine(title[language]), 0, columns).map(createPalette(color).heading);
}

/**
 * Renders a table whose first column wraps and whose other columns are right-aligned. Each note goes below the row with
 * the same index.
 */
function renderTable(
  heading: readonly string[],
  rows: readonly (readonly (string | number | null)[])[],
  { columns, color }: Display,
  notes: readonly (string | undefined)[] = [],
): string[] {
  if (rows.length === 0) return [];
  const textRows = [heading, ...rows].map((row) => row.map((cell) => escapeControlChars(String(cell ?? '-'))));
  const [naturalWidth = 0, ...widths] = heading.map((_, index) =>
    textRows.reduce((widest, row) => Math.max(widest, widthOf(row[index] ?? '')), 0),
  );
  const numbersWidth = widths.reduce((sum, width) => sum + columnGap.length + width, 0);
  const firstColumnWidth = Math.min(naturalWidth, Math.max(minFirstColumnWidth, columns - numbersWidth));
  return textRows.flatMap(([text = '', ...numbers], rowIndex) => {
    const [start = '', ...rest] = wrap(text, firstColumnWidth);
    const line = [
      padEnd(start, firstColumnWidth),
      ...numbers.map((cell, index) => cell.padStart(widths[index] ?? 0)),
    ].join(columnGap);
    const { quiet } = createPalette(color);
    const isHeading = rowIndex === 0;
    const note = isHeading ? undefined : notes[rowIndex - 1];
    return [
      isHeading ? quiet(line) : line,
      ...rest,
      ...(note ? wrapParagraph(escapeControlChars(note), 2, columns).map(quiet) : []),
    ];
  });
}

function paragraphs(blocks: readonly (readonly string[])[]): string {
  return blocks.flatMap((lines) => (lines.length > 0 ? `${lines.join('\n')}\n` : [])).join('\n');
}
