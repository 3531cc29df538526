import { readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { LessonProblem } from '../../../src/course/course-file/link.ts';
import { loadCourse } from '../../../src/course/course-file/load.ts';
import { courseSchema } from '../../../src/course/course-file/schema.ts';
import { type CatalogEntry, courseLessons } from '../../../src/simulator/catalog/course.ts';
import { bundledCourse } from '../../../src/simulator/catalog/current-course.ts';
import { courseQuestions } from '../../../src/simulator/catalog/questions.ts';
import { diagnosticSentence } from '../../../src/simulator/report/errors/diagnostics.ts';
import { bundledIds, courseIds } from '../../support/bundled.ts';

const both = (text: string) => ({ en: text, ru: text });
const entry = (id: string): CatalogEntry => ({ id, title: both(id), teaches: both(id), variants: [], questions: [] });
const files = new Map<string, CatalogEntry | LessonProblem>([
  ['lessons/own.yaml', entry('own')],
  ['copy.yaml', entry('twice')],
  ['index.yaml', entry('index')],
  ['../away.yaml', 'outside'],
]);
const load = (text: string) =>
  loadCourse(text, {
    bundled: [entry('twice'), entry('crash')],
    load: (path) => files.get(path) ?? 'missing',
    exists: (path) => files.has(path),
  });
const withLessons = (lessons: string, rest = '') =>
  `title: T\nchapters:\n  - title: C\n    lessons: ${lessons}\n${rest}`;

test('course.yaml lists every bundled scenario once, and ends with check and then verify', () => {
  expect(courseIds().toSorted()).toEqual(bundledIds());
  expect(bundledCourse().homework.map(({ commands }) => commands.at(-1)?.split(' ')[1])).toEqual(['check', 'verify']);
});

test('a title and chapters are enough, also with a BOM and CRLF', () => {
  expect(load(`\ufeff${withLessons('[lessons/own.yaml, crash]').replaceAll('\n', '\r\n')}`)).toEqual({
    kind: 'course',
    warnings: [],
    course: {
      id: 'course-e632b709',
      title: both('T'),
      about: null,
      chapters: [{ id: 'chapter-1', title: both('C'), lessons: [entry('own'), entry('crash')] }],
      twins: [],
      homework: [],
    },
  });
});

test.each([
  ['', '', 'expected a course with "title" and "chapters"'],
  ['title: T\nchapters: []', '[]', 'expected at least one chapter'],
  [withLessons('[]'), '[]', 'expected at least one lesson'],
  [withLessons('[twise]'), 'twise', '(did you mean twice?) or, for your own lesson, the path of its file'],
  [withLessons('[reread]'), 'reread', '(see "inbox-sim list --all") or, for your own lesson, the path of its file'],
  [withLessons('[own]'), 'own', 'the path with its extension: lessons/own.yaml'],
  [withLessons('[lessons/own]'), 'lessons/own', 'the path with its extension: lessons/own.yaml'],
  [withLessons('[gone.yaml]', 'twins: [[gone, other]]'), 'gone.yaml', 'there is no such file'],
  [withLessons('[../away.yaml]'), '../away.yaml', 'stay in the project'],
  [withLessons('[index.yaml]'), 'index.yaml', 'a site needs index.html'],
  [withLessons('[twice, copy.yaml]'), 'copy.yaml', 'duplicate lesson "twice"'],
  [withLessons('[twice]', 'twins: [[twice, crash]]'), 'crash', 'there is no lesson "crash"'],
  [withLessons('[twice]', 'twins: [[twice]]'), '[twice]', 'two different lessons'],
  [withLessons('[twice]', '    id: homework\nhomework: [{title: H, text: X}]'), 'homework', 'duplicate chapter'],
  [withLessons('[twice]', 'homewrok: []'), 'homewrok', 'homework'],
  [withLessons(`[${'twice, '.repeat(300)}crash]`), 'crash', 'at most 300 lessons'],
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

test('the JSON Schema accepts course.yaml, and rejects an unknown key', () => {
  const isValid = new Ajv({ strict: true }).compile(courseSchema());
  const course = parse(readFileSync(new URL('../../../course.yaml', import.meta.url), 'utf8'));
  expect([isValid(course), isValid({ ...course, lessons: [] })]).toEqual([true, false]);
});

describe('the key of a question', () => {
  const question = { text: both('How many rows?'), answers: ['0', '1'].map(both), right: 1, because: both('So.') };
  const keysOf = (...written: (typeof question)[]) => courseQuestions('a', written).map(({ key }) => key);

  test("never changes, because it is stored in students' progress", () => {
    expect(keysOf(question)).toMatchInlineSnapshot(`
      [
        "a/971638cf",
      ]
    `);
  });

  test('depends on the words, but not on their wrapping or on the right answer', () => {
    expect(keysOf({ ...question, text: both('How many\nrows?\n'), right: 2, because: both('No.') })).toEqual(
      keysOf(question),
    );
    expect(keysOf({ ...question, answers: ['1', '0'].map(both) })).not.toEqual(keysOf(question));
  });

  test('is shared by branches only if their right answers are the same', () => {
    const [key] = keysOf(question);
    expect(keysOf(question, question, { ...question, right: 2 })).toEqual([key, `${key}-2`]);
  });

  test('exists in every bundled lesson', () => {
    expect(courseLessons(bundledCourse()).filter(({ questions }) => questions.length === 0)).toEqual([]);
  });
});
