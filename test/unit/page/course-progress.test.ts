import { expect, test } from 'vitest';
import {
  courseSuggestions,
  markLessonRead,
  nextLink,
  recordWin,
  saveAnswer,
} from '../../../src/page/course/lesson-page.js';
import { StoredProgress } from '../../../src/page/course/stored-progress.js';
import { courseQuestions } from '../../../src/simulator/course/questions.js';

const both = (text: string) => ({ en: text, ru: text });
const quiz = { answers: ['0', '1'].map(both), right: 1, because: both('So.') };
const questions = courseQuestions('a', [{ text: both('Rows?'), ...quiz, right: 2 }]);
const key = questions[0]?.key ?? '';
const next = [{ text: both('next'), command: 'inbox-sim run b', lesson: 'b' }];
const course = { id: 'spring', index: 'index.html', lessons: [], lesson: 'a', position: both(''), questions, next };

function storageWith(items = new Map<string, string>()) {
  return () => ({
    getItem: (name: string) => items.get(name) ?? null,
    setItem: (name: string, value: string) => void items.set(name, value),
    removeItem: (name: string) => void items.delete(name),
  });
}

test.each([
  [0, []],
  [1, [key]],
])('the first answer %i to an unchanged question is kept, in this course only', (choice, right) => {
  const storage = storageWith();
  const store = new StoredProgress('spring', storage);
  saveAnswer(course, { text: both('Edited?'), quiz }, 1 - choice, store);
  saveAnswer(course, { text: both('Rows?'), quiz }, choice, store);
  saveAnswer(course, { text: both('Rows?'), quiz }, 1 - choice, store);
  markLessonRead(course, store);
  expect(store.read()).toEqual({ done: ['a'], answers: { [key]: choice + 1 }, right, name: '' });
  expect(new StoredProgress('autumn', storage).read()).toEqual({ done: [], right: [], name: '' });
});

test.each(['{', 'null', '{"done": 5, "answers": {"a/1": "x"}, "right": {}, "name": 1}'])(
  'the stored value %s counts as empty',
  (value) => {
    const store = new StoredProgress('spring', storageWith(new Map([['inbox-sim:progress:spring', value]])));
    expect([store.read(), store.canStore()]).toEqual([{ done: [], right: [], name: '' }, true]);
  },
);

test('lessons still work if the browser blocks storage', () => {
  const store = new StoredProgress('spring', () => {
    throw new Error('SecurityError');
  });
  markLessonRead(course, store);
  expect([store.read().done, store.canStore()]).toEqual([[], false]);
});

test("the page's course determines the next lesson, regardless of the simulator's suggestion", () => {
  const compare = { text: both(''), command: 'inbox-sim compare a x y', lesson: 'a', variant: 'y' };
  const bundled = { text: both(''), command: 'inbox-sim run z', lesson: 'z' };
  expect(courseSuggestions(course, [compare, bundled])).toEqual([compare, ...next]);
  expect(courseSuggestions(undefined, [compare, bundled])).toEqual([compare, bundled]);
});

const lessons = [
  { id: 'a', title: both('A'), address: 'a.html' },
  { id: 'b', title: both('B'), address: 'b.html', challenge: 'mend' as const },
];

test('a challenge is marked as won rather than read, and a lesson is never marked as won', () => {
  const store = new StoredProgress('spring', storageWith());
  for (const lesson of ['a', 'b'])
    for (const remember of [markLessonRead, recordWin]) remember({ ...course, lessons, lesson }, store);
  expect(store.read()).toMatchObject({ done: ['a'], wins: ['b'] });
});

test.each([
  [next[0]!, 'b.html#lang=en', 'Challenge'],
  [{ text: both(''), command: 'inbox-sim list homework' }, 'index.html#lang=en&to=homework', 'Homework'],
  [{ text: both(''), command: 'inbox-sim list recap' }, 'index.html#lang=en&to=recap', 'Recap'],
  [{ text: both(''), command: 'inbox-sim list deeper' }, 'index.html#lang=en&to=path_end', 'Finish'],
  [{ text: both(''), command: 'inbox-sim new my-scenario' }, 'index.html#lang=en&to=your_results', 'Results'],
])('on the path, Next follows suggestion %#', (first, href, label) => {
  expect(nextLink({ ...course, lessons, isOnPath: true, next: [first] }, 'en')).toMatchObject({ href, label });
});
