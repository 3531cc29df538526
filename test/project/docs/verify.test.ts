import { expect, test } from 'vitest';
import { outageAttempts, timing } from '../../../src/verify/timing.js';
import { readText } from './pages.js';

function stated(path: string, phrases: readonly string[]): number[] {
  const text = readText(path).replace(/\s+/g, ' ');
  return phrases.map((phrase) => Number(new RegExp(phrase.replace('#', '([\\d.]+)')).exec(text)?.[1]));
}

test.each([
  ['docs/verify.md', ['up to # attempts', 'watches for # s', 'at most # ms']],
  ['docs/ru/verify.md', ['до # попыток', 'наблюдает # с', 'не дольше # мс']],
])('%s states the times that the code has', (path, phrases) => {
  expect(stated(path, phrases)).toEqual([outageAttempts, timing.tail / 1000, timing.fetchWait]);
});

test('the page of the schedules states the times that the code has', () => {
  const phrases = ['at most # s', 'go on # ms', 'service # s to end', 'ends after # s', 'away for # s'];
  const { hold, signal, grace, gate, away } = timing;
  expect(stated('docs/reference/schedules.md', phrases)).toEqual([
    hold / 1000,
    signal,
    grace / 1000,
    gate / 1000,
    away / 1000,
  ]);
});
