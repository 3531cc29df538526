import { expect, test } from 'vitest';
import { lessonChoice } from '../../../../src/course/commands/menu-choices.ts';
import { loadCourse } from '../../../../src/course/course-file/load.ts';
import { scoreCourse } from '../../../../src/course/gradebook/class-results.ts';
import { renderResultsCsv } from '../../../../src/course/gradebook/csv.ts';
import { renderOwnResults } from '../../../../src/course/gradebook/tables.ts';
import { renderChapter, renderOverview } from '../../../../src/course/report/lesson-list.ts';
import type { ListOptions } from '../../../../src/course/report/list-layout.ts';
import { catalog } from '../../../../src/simulator/catalog/catalog.ts';
import { type Course, courseChallenges, courseEntries } from '../../../../src/simulator/catalog/course.ts';
import { nextInCourse } from '../../../../src/simulator/catalog/course-suggestions.ts';

const text = `title: Evening
path:
  - { lesson: inbox-saves-boris, minutes: 5, challenge: save-boris }
chapters:
  - { title: Races, lessons: [fencing-token], challenge: [be-the-scheduler, two-billings] }
  - { title: Relays, lessons: [cdc-relay], challenge: mend-the-relay }
`;

const load = (source: string) =>
  loadCourse(source, { bundled: catalog(), load: () => 'not-available', exists: () => false });

function courseFrom(source: string): Course {
  const loaded = load(source);
  if (loaded.kind !== 'course') throw new Error(JSON.stringify(loaded.diagnostics));
  return loaded.course;
}

const course = courseFrom(text);
const finishedPath = { done: ['inbox-saves-boris'], wins: ['save-boris'] };
const withOptionalWin = { ...finishedPath, wins: ['save-boris', 'two-billings'] };
const listOptions: ListOptions = {
  language: 'en',
  columns: 80,
  color: 0,
  launcher: 'inbox-sim',
  toCommand: (args) => args,
  ...finishedPath,
};

function score(scored: Course, progress: typeof finishedPath) {
  const challengeIds = courseChallenges(scored).map(({ id }) => id);
  return scoreCourse(scored, progress, challengeIds);
}

test('the challenges of a chapter follow its last lesson, and can be skipped', () => {
  const suggestions = courseEntries(course).map(({ id }) => [
    id,
    nextInCourse(course, id, 'en').map(({ command }) => command),
  ]);
  expect(suggestions).toEqual([
    ['inbox-saves-boris', ['run save-boris']],
    ['save-boris', ['list deeper']],
    ['fencing-token', ['run be-the-scheduler', 'run cdc-relay']],
    ['be-the-scheduler', ['run two-billings', 'run cdc-relay']],
    ['two-billings', ['run cdc-relay']],
    ['cdc-relay', ['run mend-the-relay', 'new my-scenario']],
    ['mend-the-relay', ['new my-scenario']],
  ]);
});

test('a finished course stays finished when its chapters gain challenges', () => {
  const before = courseFrom(text.replace(/(lessons: \[.*?\]), challenge: .* }/g, '$1 }'));
  const progress = { ...finishedPath, done: ['inbox-saves-boris', 'fencing-token', 'cdc-relay'] };
  const overview = (listed: Course) => renderOverview(listed, { ...listOptions, ...progress }, 24);
  expect(courseEntries(before)).toHaveLength(4);
  expect(score(course, progress)).toEqual(score(before, progress));
  expect(overview(course).replace(/ +☆ .*\n/g, '')).toBe(overview(before));
  expect(overview(course)).toContain('You finished the learning path.');
});

test('results report an optional win without changing the totals or moving a CSV column', () => {
  const plain = score(course, finishedPath);
  const won = score(course, withOptionalWin);
  expect(won).toEqual({ ...plain, optionalWins: ['two-billings'] });
  expect(renderOwnResults(course, won, 'en', listOptions)).toContain(
    'Challenges won: 1 of 1.\nOptional challenges won: 1.\n',
  );
  const csvLines = (result: typeof won) =>
    renderResultsCsv(
      course,
      {
        students: [
          { ...result, name: 'Anna', files: ['a.json'], conflicts: 0, grades: [], reportedGrades: [], ungraded: [] },
        ],
        assignments: [],
      },
      'en',
      'comma',
    )
      .trim()
      .split('\r\n');
  const [heading, row] = csvLines(plain);
  expect(csvLines(won)).toEqual([`${heading},"optional"`, `${row},1`]);
});

test('the list and the menu mark the optional challenges that the student won', () => {
  const chapter = course.chapters[0]!;
  expect(renderChapter(course, chapter, { ...listOptions, ...withOptionalWin })).toMatchInlineSnapshot(`
    "1. Races
       fencing-token · A worker outlives its lease
         ☆ be-the-scheduler · Be the scheduler
         ★ two-billings · Two instances of billing
    "
  `);
  expect(
    chapter.challenges?.map((entry) => lessonChoice(course, entry, withOptionalWin, 'en').name),
  ).toMatchInlineSnapshot(`
    [
      "☆ Optional challenge: Be the scheduler",
      "★ Optional challenge: Two instances of billing",
    ]
  `);
});

test.each([
  ['a lesson', 'retry-topic', 'wrong-value'],
  ['a challenge of the learning path', 'save-boris', 'duplicate-name'],
])('a chapter cannot end with %s', (_, id, code) => {
  expect(load(text.replace('mend-the-relay', id))).toMatchObject({ kind: 'diagnostics', diagnostics: [{ code }] });
});
