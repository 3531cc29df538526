import { expect, test } from 'vitest';
import { corrected } from './corrected.ts';

const stored = 'orders-0\n  offset 1\n  offset 2\n\norders-1\n  offset 1\n';
const correction = {
  file: 'a.txt',
  old: ['orders-1', '  offset 1'],
  new: ['orders-1', '  offset 3', '  lag 0'],
  reason: '',
};

test('a correction replaces the old lines with the new ones, only in its file', () => {
  expect(corrected('a.txt', stored, [correction])).toBe(
    'orders-0\n  offset 1\n  offset 2\n\norders-1\n  offset 3\n  lag 0\n',
  );
  expect(corrected('b.txt', stored, [correction])).toBe(stored);
});

test('corrections of one file apply in order', () => {
  const next = { ...correction, old: ['  lag 0'], new: [] };
  expect(corrected('a.txt', stored, [correction, next])).toBe(
    'orders-0\n  offset 1\n  offset 2\n\norders-1\n  offset 3\n',
  );
});

test.each([
  ['that are not there', ['  offset 4'], 0],
  ['of which only a part is there', ['orders-1', '  offset 2'], 0],
  ['that occur several times', ['  offset 1'], 2],
  ['that are none', [], 7],
])('old lines %s are an error', (_, old, times) => {
  expect(() => corrected('a.txt', stored, [{ ...correction, old }])).toThrow(
    `corrections.ts: a.txt has these lines ${times} times, not once`,
  );
});
