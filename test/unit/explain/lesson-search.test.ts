import { expect, test } from 'vitest';
import { collectLessonTexts, searchLessons } from '../../../src/explain/lesson-search.ts';
import { bundledLessonTexts } from '../../../src/explain/lesson-texts.ts';
import { loadValidScenario } from '../../support/play.ts';

const lessons = [
  { id: 'once', texts: ['One', 'A rebalance follows.'] },
  { id: 'twice', texts: ['Two', 'Идёт ребалансировка.', 'После ребалансировки ёж спит.'] },
  { id: 'titled', texts: ['Rebalances'] },
  { id: 'other-900', texts: ['Other', 'A blocked partition.', 'The consumer waits.'] },
];

test.each([
  ['rebalance', ['titled', 'twice', 'once']],
  ['Перебалансировка', ['titled', 'twice', 'once']],
  ['еж', ['twice']],
  ['partitions block', ['other-900']],
  ['other-9', ['other-900']],
  ['blocked consumer', []],
  ['lock', []],
  ['(.*', []],
])('%j finds %j', (query, ids) => {
  expect(searchLessons(query, lessons)).toEqual(ids);
});

test.each([
  ['poison', 'poison-record'],
  ['битое сообщение', 'poison-record'],
  ['DLQ', 'dead-letter-topic'],
  ['дедлоки', 'batch-deadlock'],
  ['skip locked', 'two-relays-skip-locked'],
])('among the bundled lessons, %j finds %s first', (query, id) => {
  expect(searchLessons(query, bundledLessonTexts())[0]).toBe(id);
});

test("a lesson's searchable text is its authored text, excluding wrong answers", () => {
  const scenario = loadValidScenario(`id: x
title: { en: Title, ru: Заголовок }
steps:
  - say: Hello
    ask: { question: Well?, answers: [Wrong, Right], right: 2, because: So }
`);
  expect(collectLessonTexts(scenario)).toEqual([
    'Title\nЗаголовок',
    'Hello\nHello',
    'Well?\nWell?',
    'Right\nRight',
    'So\nSo',
  ]);
});
