import { expect, test } from 'vitest';
import { outageAttempts, timing } from '../../../src/verify/timing.js';
import { readText } from './pages.js';

test.each([
  ['docs/verify.md', ['at most # s', 'up to # attempts', 'watches for # s', 'at most # ms']],
  ['docs/ru/verify.md', ['не дольше # с', 'до # попыток', 'наблюдает # с', 'не дольше # мс']],
])('%s states the times that the code has', (path, phrases) => {
  const text = readText(path).replace(/\s+/g, ' ');
  const stated = phrases.map((phrase) => Number(new RegExp(phrase.replace('#', '(\\d+)')).exec(text)?.[1]));
  expect(stated).toEqual([timing.hold / 1000, outageAttempts, timing.tail / 1000, timing.fetchWait]);
});
