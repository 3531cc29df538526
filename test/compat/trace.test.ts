import { expect, test } from 'vitest';
import { printed, withStoredKeys } from './trace.ts';

const stored = printed({ a: 1, steps: [{ index: 1, rows: [] }, { index: 2 }], final: { t: null } });

test('new keys of a trace are ignored at any depth', () => {
  const now = {
    new: 0,
    a: 1,
    steps: [
      { index: 1, rows: [], more: [1] },
      { more: {}, index: 2 },
    ],
    final: { t: null, u: 1 },
  };
  expect(withStoredKeys(printed(now), stored)).toBe(stored);
});

test.each([
  ['another value', { a: 2, steps: [{ index: 1, rows: [] }, { index: 2 }], final: { t: null } }],
  ['a key less', { a: 1, steps: [{ index: 1, rows: [] }, {}], final: { t: null } }],
  ['an element more', { a: 1, steps: [{ index: 1, rows: [{}] }, { index: 2 }], final: { t: null } }],
  ['an object for a value', { a: 1, steps: [{ index: 1, rows: [] }, { index: 2 }], final: { t: {} } }],
  ['another order of keys', { steps: [{ index: 1, rows: [] }, { index: 2 }], a: 1, final: { t: null } }],
])('%s is a difference', (_, now) => {
  expect(withStoredKeys(printed(now), stored)).not.toBe(stored);
});
