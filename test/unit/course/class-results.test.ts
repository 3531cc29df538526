import { expect, test } from 'vitest';
import {
  type StudentResult,
  scoreClass,
  scoreCourse,
  supersedes,
} from '../../../src/course/gradebook/class-results.ts';
import { renderResultsCsv } from '../../../src/course/gradebook/csv.ts';
import { renderClassTable, renderOwnResults, renderResultsJson } from '../../../src/course/gradebook/tables.ts';
import type { Results } from '../../../src/course/results-file.ts';
import { bundledCourse } from '../../../src/simulator/catalog/current-course.ts';

const course = bundledCourse();
const challenges = ['pay-twice', 'save-boris', 'lose-an-order'];
const withoutGrades = (students: readonly StudentResult[]) => ({
  students: students.map((student) => ({ ...student, grades: [] })),
  assignments: [],
  unmatched: [],
});
const display = { columns: 80, color: 0 } as const;
const of = (name: string, rest: Partial<Results> = {}): Results => ({ course: course.id, name, done: [], ...rest });
const anna = of('Anna', { wins: ['save-boris', 'gone'], check: { passed: 26, total: 26 } });
const files = [
  anna,
  of('anna', { wins: ['pay-twice', 'save-boris'], check: { passed: 3, total: 26 } }),
  of('Boris'),
].map((results, at) => ({ file: `${at}.json`, results }));

test("merges a student's files in any order, keeping all wins in the course and the best check result", () => {
  for (const order of [files, files.toReversed()])
    expect(
      JSON.parse(renderResultsJson(course, withoutGrades(scoreClass(course, order, challenges)), [])).students,
    ).toMatchObject([
      { challenges: 3, wins: ['pay-twice', 'save-boris'], check: { passed: 26, total: 26 } },
      { challenges: 3, wins: [], check: null },
    ]);
});

test('the table and the CSV have columns for wins and check', () => {
  const students = scoreClass(course, files, challenges);
  expect(renderClassTable(course, withoutGrades(students), [], 'en', display)).toMatch(
    /won +check\nAnna .* 2\/3 +26\/26\nBoris .* 0\/3 +-\n/,
  );
  const [heading, ...rows] = renderResultsCsv(course, withoutGrades(students), 'en', 'comma').split('\r\n');
  expect(heading).toContain('"files","won (of 3)","check: passed","check: total",');
  expect(rows.slice(0, 2).map((row) => row.split(',').slice(7, 10).join())).toEqual(['2,26,26', '0,,']);
});

test("a student's own results show wins and the check result", () => {
  expect(renderOwnResults(course, scoreCourse(course, anna, challenges), 'en', display)).toMatch(
    /challenge +won\nsave-boris +✓\n\n.*\nChallenges won: 1 of 3\.\nYour last check: 26 of 26 passed\.\n$/,
  );
});

const { check: _check, ...unchecked } = anna;

test.each([
  ['loses a win does not supersede', { ...anna, wins: ['gone'] }, false],
  ['loses the check does not supersede', unchecked, false],
  ['has a lower check score supersedes', { ...anna, check: { passed: 1, total: 26 } }, true],
])('a newer file that %s the older one', (_, newer, isSuperseded) => {
  expect(supersedes(newer, anna)).toBe(isSuperseded);
});

test('the totals count the path, and a chapter once half of the class has begun it', () => {
  const path = course.path!.map(({ lesson }) => lesson.id);
  const chapter = course.chapters[0]!.lessons;
  const ahead = { done: [...path, chapter[0]!.id], answers: { [chapter[0]!.questions[0]!.key]: 1 } };
  const summarize = (...all: Partial<Results>[]) => {
    const submissions = all.map((overrides, at) => ({ file: `${at}.json`, results: of(`Student ${at}`, overrides) }));
    const students = scoreClass(course, submissions, []);
    const table = renderClassTable(course, withoutGrades(students), [], 'en', display);
    const { read, answered, outdated } = students[0]!;
    const csv = renderResultsCsv(course, withoutGrades(students), 'en', 'comma');
    const lessons = [/(\d+) lessons/.exec(table), /read \(of (\d+)/.exec(csv)].map((match) => Number(match?.[1]));
    return { read, answered, outdated, lessons, uncounted: table.match(/^\S+(?= \*)/gm) };
  };
  const onPath = { read: 11, answered: 0, outdated: 0, lessons: [11, 11], uncounted: null };
  expect(summarize({ done: path }, {})).toEqual(onPath);
  expect(summarize(ahead, { done: path }, {})).toEqual({ ...onPath, uncounted: [chapter[0]!.id] });
  const total = 11 + chapter.length;
  expect(summarize(ahead, {})).toEqual({ ...onPath, read: 12, answered: 1, lessons: [total, total] });
});
