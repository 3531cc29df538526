import { describe, expect, test } from 'vitest';
import { loadCourse } from '../../../src/course/course-file/load.ts';
import { findPathPosition, totalMinutes } from '../../../src/course/path.ts';
import { renderCatalog, renderOverview } from '../../../src/course/report/lesson-list.ts';
import { renderRecap } from '../../../src/course/report/path-list.ts';
import { renderCourseIndex } from '../../../src/course/site/course-index.ts';
import {
  type CatalogEntry,
  type Course,
  chapterChallenges,
  courseChallenges,
  courseEntries,
  courseLessons,
  pathStops,
} from '../../../src/simulator/catalog/course.ts';
import { nextInChapters, nextOnPath } from '../../../src/simulator/catalog/course-suggestions.ts';
import { bundledCourse } from '../../../src/simulator/catalog/current-course.ts';
import { diagnosticSentence } from '../../../src/simulator/report/errors/diagnostics.ts';
import { bundledChallengeIds } from '../../support/bundled.ts';

const both = (text: string) => ({ en: text, ru: text });
const entry = (id: string): CatalogEntry => ({ id, title: both(id), teaches: both(id), variants: [], questions: [] });
const challenge = (id: string): CatalogEntry => ({ ...entry(id), challenge: 'mend' });
const files = new Map([
  ['challenges/own.yaml', challenge('own')],
  ['clash.yaml', challenge('one')],
]);
const load = (text: string) =>
  loadCourse(text, {
    bundled: [...['one', 'two', 'three', 'deep'].map(entry), challenge('first'), challenge('last')],
    load: (path) => files.get(path) ?? 'missing',
    exists: (path) => files.has(path),
  });
const withPath = (stops: string, chapters = '[]') => `title: T\npath: [${stops}]\nchapters: ${chapters}\n`;
const short = withPath('{lesson: one, minutes: 1, challenge: first}');
const withoutPath = 'title: T\nchapters: [{title: C, lessons: [one]}]\n';
const longRecap = `[${Array(11).fill(`{rule: {en: R, ru: ${'слово '.repeat(20)}}}`)}]`;
const idsOf = (entries: readonly CatalogEntry[]) => entries.map(({ id }) => id);

function courseOf(text: string): Course {
  const loaded = load(text);
  return loaded.kind === 'course' ? loaded.course : expect.fail(JSON.stringify(loaded.diagnostics));
}

const course = courseOf(`title: T
path:
  - { lesson: one, minutes: 9, challenge: [first, challenges/own.yaml], homework: [{ title: <Early>, text: X }] }
  - { lesson: two, minutes: 5 }
  - { lesson: three, minutes: 10, challenge: last }
chapters: [{ title: C, audience: For <some>., lessons: [deep] }]
twins: [[two, deep]]
homework: [{ title: Late, text: X }]
`);

test('the bundled path takes 115 minutes, as the course says, and the course has every bundled challenge', () => {
  const bundled = bundledCourse();
  expect(totalMinutes(pathStops(bundled))).toBe(115);
  for (const text of Object.values(bundled.about ?? { en: '' })) expect(text).toContain(' 115 ');
  expect(idsOf([...courseChallenges(bundled), ...chapterChallenges(bundled)]).toSorted()).toEqual(
    bundledChallengeIds(),
  );
  expect(bundled.chapters.filter(({ audience }) => !audience)).toEqual([]);
});

test('the learning path is listed first, and challenges do not count as lessons', () => {
  expect(idsOf(courseLessons(course))).toEqual(['one', 'two', 'three', 'deep']);
  expect(idsOf(courseChallenges(course))).toEqual(['first', 'own', 'last']);
  expect(idsOf(courseEntries(course))).toEqual(['one', 'first', 'own', 'two', 'three', 'last', 'deep']);
  expect(course.homework.map(({ title }) => title.en)).toEqual(['<Early>', 'Late']);
});

test.each([
  [withPath(''), '[]', 'at least one entry'],
  [withPath('{lesson: one, minutes: 0}'), '0', 'from 1 to 600'],
  [withPath('{lesson: first, minutes: 1}'), 'first', 'a challenge belongs in "path"'],
  [withPath('{lesson: one, minutes: 1, challenge: two}'), 'two', 'a scenario with the key "challenge"'],
  [withPath('{lesson: one, minutes: 1, challenge: frist}'), 'frist', 'a bundled challenge (did you mean first?)'],
  [withPath('{lesson: one, minutes: 1, challenge: own}'), 'own', 'challenges/own.yaml'],
  [withPath('{lesson: one, minutes: 1, challenge: [last, last]}'), 'last', 'duplicate challenge "last"'],
  [withPath('{lesson: one, minutes: 1, challenge: clash.yaml}'), 'clash.yaml', 'duplicate challenge "one"'],
  [withPath('{lesson: one, minutes: 1}, {lesson: one, minutes: 1}'), 'one', 'duplicate lesson "one"'],
  [withPath('{lesson: one, minutes: 1}', '[{title: C, lessons: [one]}]'), 'one', 'not on the path'],
  [withPath('{lesson: one, minutes: 1}', '[{id: path, title: C, lessons: [two]}]'), 'path', 'duplicate chapter'],
  [`${short}final: {challenge: two, minutes: 1}`, 'two', 'a scenario with the key "challenge"'],
  [`${short}final: {challenge: first, minutes: 1}`, 'first', 'duplicate challenge "first"'],
  [`${withoutPath}final: {challenge: last, minutes: 1}`, '{challenge: last, minutes: 1}', '"path" beside "final"'],
  [`${withoutPath}recap: [{rule: R}]`, '[{rule: R}]', '"path" beside "recap"'],
  [`${short}recap: []`, '[]', 'at least one entry with "rule"'],
  [`${short}recap: [{rule: R, lesson: two}]`, 'two', 'lesson "two"'],
  [`${short}recap: ${longRecap}`, longRecap, 'at most 20 lines of 80 columns, not 22'],
  [withPath(`{lesson: one, minutes: 1, challenge: [${'last, '.repeat(100)}first]}`), 'first', 'at most 100'],
])('invalid case %# produces one diagnostic at the correct position', (text, place, message) => {
  const loaded = load(text);
  const found = loaded.kind === 'diagnostics' ? loaded.diagnostics : [];
  expect(
    found.map((diagnostic) => [
      text.slice(diagnostic.span.start, diagnostic.span.end),
      diagnosticSentence(diagnostic, 'en'),
    ]),
  ).toEqual([[place, expect.stringContaining(message)]]);
});

test.each([
  [[], [], 'one', 24],
  [['two'], [], 'one', 19],
  [['one'], [], 'first', 21],
  [['one'], ['first'], 'own', 18],
  [['one', 'two'], [], 'three', 16],
  [['one', 'two', 'three'], [], 'last', 11],
  [['one', 'two', 'three'], ['last'], 'first', 6],
  [['one', 'two', 'three'], ['first', 'own', 'last'], undefined, 0],
])('after reading %j and winning %j, %s is next and %i minutes are left', (done, wins, id, minutes) => {
  const { next, minutesLeft } = findPathPosition(course.path ?? [], { done, wins });
  expect([next?.id, minutesLeft]).toEqual([id, minutes]);
});

test.each([
  ['one', ['run first']],
  ['first', ['run own']],
  ['own', ['run two', 'list homework']],
  ['two', ['run three', 'run deep']],
  ['last', ['list deeper']],
  ['deep', ['run two', 'list homework']],
  ['stranger', []],
])('%s leads to %j', (id, commands) => {
  const all = [...nextOnPath(course, id, 'en'), ...nextInChapters(course, id, 'en')];
  expect(all.map(({ command }) => command)).toEqual(commands);
});

describe('the views', () => {
  const options = { language: 'en', columns: 60, color: 0, launcher: '', toCommand: (args: string) => args } as const;

  test('list shows learning path progress', () => {
    expect(renderOverview(course, { ...options, done: ['one'], wins: ['first'] }, 23)).toMatchInlineSnapshot(`
      "T
      Learning path: 3 lessons, about 24 minutes · ~18 min left
       ✓  1. one                               9 min  ★▶ challenge
             Homework, for later: <Early>
          2. two                               5 min
          3. three                            10 min  ☆ challenge
      The learning path ends here. The rest is optional.

      Advanced: 1 lesson in 1 chapter; read only what you need
          1. C

      Next:        run own
      Advanced:    list deeper
      All lessons: list --all
      Homework:    list homework
      "
    `);
  });

  test('a course may be only a path', () => {
    const pathOnly = courseOf(withPath('{lesson: one, minutes: 1}'));
    const read = { ...options, done: ['one'] };
    expect(renderOverview(pathOnly, read, 23)).toContain('You finished the learning path.');
    expect(renderCatalog(pathOnly, read)).not.toContain('Advanced');
    expect(nextOnPath(pathOnly, 'one', 'en')).toMatchObject([{ command: 'new my-scenario' }]);
  });

  test("the contents link to each lesson once, and escape a teacher's text", () => {
    const html = renderCourseIndex(course, 'en', { rules: [], head: '', tail: '' });
    expect(html.match(/(?<=data-id=")\w+/g)).toEqual(['one', 'two', 'three', 'deep']);
    expect(html).not.toMatch(/<Early>|<some>/);
  });
});

describe('a path with a final challenge and a recap', () => {
  const options = { language: 'en', columns: 80, color: 0, launcher: '', toCommand: (args: string) => args } as const;
  const ended = courseOf(`${withPath('{lesson: one, minutes: 4, challenge: first}', '[{title: C, lessons: [deep]}]')}
final: { challenge: last, minutes: 20 }
recap: [{ rule: Use an <inbox>., lesson: one }, { rule: Commit last. }]
`);

  test('counts the final challenge as a challenge, and not as a lesson', () => {
    expect(idsOf(courseEntries(ended))).toEqual(['one', 'first', 'last', 'deep']);
    expect([idsOf(courseLessons(ended)), idsOf(courseChallenges(ended))]).toEqual([
      ['one', 'deep'],
      ['first', 'last'],
    ]);
  });

  test.each([
    [[], [], 'one', 24],
    [[], ['last'], 'one', 4],
    [['one'], [], 'first', 22],
    [['one'], ['first'], 'last', 20],
    [['one'], ['first', 'last'], undefined, 0],
  ])('after reading %j and winning %j, %s is next and %i minutes are left', (done, wins, id, minutes) => {
    const { next, minutesLeft } = findPathPosition(pathStops(ended), { done, wins });
    expect([next?.id, minutesLeft]).toEqual([id, minutes]);
  });

  test('leads to the final challenge, and then to the recap', () => {
    const commandsAfter = (id: string) => nextOnPath(ended, id, 'en').map(({ command }) => command);
    expect(['first', 'last'].map(commandsAfter)).toEqual([['run last'], ['list recap', 'list deeper']]);
  });

  test('list shows both', () => {
    const won = { ...options, done: ['one'], wins: ['first'] };
    expect(renderOverview(ended, won, 23)).toMatchInlineSnapshot(`
      "T
      Learning path: 1 lesson, about 24 minutes · ~20 min left
       ✓  1. one                                                    4 min  ★ won
             Final challenge: last                                 20 min  ▶ challenge
      The learning path ends here. The rest is optional.

      Advanced: 1 lesson in 1 chapter; read only what you need
          1. C

      Next:        run last
      Advanced:    list deeper
      All lessons: list --all
      "
    `);
    expect(renderCatalog(ended, won)).toMatchInlineSnapshot(`
      "Learning path: 1 lesson, about 24 minutes · ~20 min left
       ✓ one · one · 4 min
           ★ first · first
         Final challenge · 20 min
           ☆ last · last
         Recap: list recap
      The learning path ends here. The rest is optional.

      Advanced: 1 lesson in 1 chapter; read only what you need

      1. C
         deep · deep
      "
    `);
    expect(renderOverview(ended, { ...won, wins: ['first', 'last'] }, 23)).toMatch(/^Recap: +list recap$/m);
  });

  test('the contents escape the rules', () => {
    const page = renderCourseIndex(ended, 'en', { rules: [], head: '', tail: '' });
    expect([...new Set(page.match(/Use an .*?\./g))]).toEqual(['Use an &lt;inbox&gt;.']);
  });

  test.each(['en', 'ru'] as const)('the bundled recap and the longest one fit in 80 x 24, in %s', (language) => {
    const longest = { ...ended, recap: Array(20).fill(ended.recap?.[0]) };
    for (const shown of [bundledCourse(), longest]) {
      const lines = renderRecap(shown, { ...options, language, done: [] }, 23)
        .trimEnd()
        .split('\n');
      expect(lines.length).toBeLessThanOrEqual(23);
      expect(lines.filter((line) => line.length > 80)).toEqual([]);
    }
  });
});
