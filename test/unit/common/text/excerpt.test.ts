import { expect, test } from 'vitest';
import { excerpt } from '../../../../src/common/text/excerpt.ts';
import { wordings } from '../../../../src/simulator/messages/wordings.ts';

test.each([
  ['abcde', 'abcde'],
  ['abcdef', 'abcde… (1 more character)'],
  ['x'.repeat(300_000), 'xxxxx… (299995 more characters)'],
  // The accent belongs to the letter before it, and the flag is one grapheme.
  ['abcde\u0301fg', 'abcd… (4 more characters)'],
  ['abcd🇩🇪f', 'abcd… (3 more characters)'],
])('counts the omitted part of %.10j', (text, shown) => {
  expect(excerpt(text, 5, wordings.en)).toBe(shown);
});
