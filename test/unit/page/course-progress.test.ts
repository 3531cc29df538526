import { expect, test } from 'vitest';
import { courseSuggestions, findQuestionKey, nextLink } from '../../../src/page/course/lesson-page.ts';
import { courseQuestions } from '../../../src/simulator/catalog/questions.ts';

const both = (text: string) => ({ en: text, ru: text });
const quiz = { answers: ['0', '1'].map(both), right: 1, because: both('So.') };
const questions = courseQuestions('a', [{ text: both('Rows?'), ...quiz, right: 2 }]);
const key = questions[0]?.key ?? '';
const next = [{ text: both('next'), command: 'inbox-sim run b', lesson: 'b' }];
const course = { id: 'spring', index: 'index.html', lessons: [], lesson: 'a', position: both(''), questions, next };

test("only the course's own question has a key", () => {
  const asked = ['Rows?', 'Edited?'].map((text) => ({ text: both(text), quiz }));
  expect(asked.map((question) => findQuestionKey(course, question))).toEqual([key, undefined]);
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

test.each([
  [next[0]!, 'b.html#lang=en', 'Challenge'],
  [{ text: both(''), command: 'inbox-sim list homework' }, 'index.html#lang=en&to=homework', 'Homework'],
  [{ text: both(''), command: 'inbox-sim list recap' }, 'index.html#lang=en&to=recap', 'Recap'],
  [{ text: both(''), command: 'inbox-sim list deeper' }, 'index.html#lang=en&to=path_end', 'Finish'],
  [{ text: both(''), command: 'inbox-sim new my-scenario' }, 'index.html#lang=en&to=your_results', 'Results'],
])('on the path, Next follows suggestion %#', (first, href, label) => {
  expect(nextLink({ ...course, lessons, isOnPath: true, next: [first] }, 'en')).toMatchObject({ href, label });
});
