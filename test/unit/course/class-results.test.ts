import { expect, test } from 'vitest';
import { scoreCourse, supersedes } from '../../../src/course/gradebook/class-results.ts';
import { renderResultsCsv } from '../../../src/course/gradebook/csv.ts';
import { renderResultsJson } from '../../../src/course/gradebook/json.ts';
import { scoreLessons } from '../../../src/course/gradebook/lesson-scores.ts';
import { renderClassTable, renderOwnResults } from '../../../src/course/gradebook/tables.ts';
import type { Results } from '../../../src/course/results-file.ts';
import { courseChallenges } from '../../../src/simulator/catalog/course.ts';
import { bundledCourse } from '../../../src/simulator/catalog/current-course.ts';
import { gradebookOf } from '../../support/class-report.ts';

const course = bundledCourse();
const challenges = courseChallenges(course).map(({ id }) => id);
const display = { columns: 80, color: 0 } as const;
const of = (name: string, rest: Partial<Results> = {}): Results => ({ course: course.id, name, done: [], ...rest });
const anna = of('Anna', { wins: ['save-boris', 'gone'], check: { passed: 26, total: 26 } });
const files = [
  anna,
  of('anna', { wins: ['make-boris-pay-twice', 'save-boris'], check: { passed: 3, total: 26 } }),
  of('Boris'),
].map((results, at) => ({ file: `${at}.json`, results }));

test("merges a student's files in any order, keeping all wins in the course and the best check result", () => {
  for (const order of [files, files.toReversed()])
    expect(JSON.parse(renderResultsJson(course, gradebookOf({ results: order }), [])).students).toMatchObject([
      { challenges: challenges.length, wins: ['make-boris-pay-twice', 'save-boris'], check: { passed: 26, total: 26 } },
      { challenges: challenges.length, wins: [], check: null },
    ]);
});

test('the table and the CSV have columns for wins and check', () => {
  const gradebook = gradebookOf({ results: files });
  const total = challenges.length;
  expect(renderClassTable(course, gradebook, [], 'en', display)).toMatch(
    new RegExp(`won +check\nAnna .* 2/${total} +26/26\nBoris .* 0/${total} +-\n`),
  );
  const [heading, ...rows] = renderResultsCsv(course, gradebook, 'en', 'comma').split('\r\n');
  expect(heading).toContain(`"files","won (of ${total})","check: passed","check: total",`);
  expect(rows.slice(0, 2).map((row) => row.split(',').slice(7, 10).join())).toEqual(['2,26,26', '0,,']);
});

test("a student's own results show wins and the check result", () => {
  expect(renderOwnResults(course, scoreCourse(course, anna, challenges.slice(0, 3)), 'en', display)).toMatch(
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

test('the totals count only the path, as on the page, whatever the rest of the class reads', () => {
  const path = course.path!.map(({ lesson }) => lesson.id);
  const chapter = course.chapters[0]!.lessons;
  const ahead = { done: [...path, chapter[0]!.id], answers: { [chapter[0]!.questions[0]!.key]: 1 } };
  const summarize = (...all: Partial<Results>[]) => {
    const submissions = all.map((overrides, at) => ({ file: `${at}.json`, results: of(`Student ${at}`, overrides) }));
    const gradebook = gradebookOf({ results: submissions });
    const table = renderClassTable(course, gradebook, [], 'en', display);
    const { read, answered, outdated } = gradebook.students[0]!;
    const csv = renderResultsCsv(course, gradebook, 'en', 'comma');
    const lessons = [/(\d+) lessons/.exec(table), /read \(of (\d+)/.exec(csv)].map((match) => Number(match?.[1]));
    return { read, answered, outdated, lessons, uncounted: table.match(/^\S+(?= \*)/gm) };
  };
  const onPath = { read: 11, answered: 0, outdated: 0, lessons: [11, 11], uncounted: null };
  expect(summarize({ done: path }, {})).toEqual(onPath);
  expect(summarize(ahead, { done: path }, {})).toEqual({ ...onPath, uncounted: [chapter[0]!.id] });
  expect(summarize({ done: path }, ahead, ahead)).toEqual({ ...onPath, uncounted: [chapter[0]!.id] });
  const submissions = [{ done: path }, ahead].map((own, at) => ({
    file: `${at}.json`,
    results: of(`Student ${at}`, own),
  }));
  expect(gradebookOf({ results: submissions }).students).toMatchObject(
    submissions.map(({ results }) => scoreLessons(course, results)),
  );
});

test('a student who read only an optional lesson has results to save', () => {
  const id = course.chapters[0]!.lessons[0]!.id;
  expect(renderOwnResults(course, scoreCourse(course, { done: [id] }, []), 'en', display)).toMatch(
    new RegExp(`\\n${id} \\* +✓.*Lessons read: 0 of 11\\..*\\n\\* Optional: `, 's'),
  );
});
