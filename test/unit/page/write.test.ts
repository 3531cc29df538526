import { describe, expect, it } from 'vitest';
import { matchingScreen } from '../../../src/page/playground/write/place.ts';
import { changedPart, dashColumn, indentAfter } from '../../../src/page/playground/write/text-edits.ts';

const run = (steps: number[], lines: number[]) => ({ moments: steps.map((step) => ({ step })), lines });

describe("the reader's position", () => {
  const before = run([1, 2, 2, 2], [10, 11]);

  it.each([
    ['a step is added above', run([1, 2, 2, 3, 3, 3], [10, 11, 12]), 12, '5'],
    ['the step gets shorter', run([1, 2, 3], [10, 11, 12]), 11, '2'],
    ['the whole text is replaced', run([1, 1, 2, 2, 2], [3, 4]), 9, '4'],
    ['the step is deleted', run([1], [10]), 11, '1'],
    ['no steps are left', run([], []), 1, '0'],
  ])('is kept if %s', (_, after, line, id) => {
    expect(matchingScreen({ kind: 'moment', at: [3] }, before, after, line)).toBe(id);
  });

  it('stays at the start, at the end, and before the answer to a question', () => {
    const asked = { moments: [{ step: 1, question: { text: { en: '?', ru: '?' } } }], lines: [1] };
    const kinds = ['start', 'end', 'question'] as const;
    expect(kinds.map((kind) => matchingScreen({ kind, at: [0] }, asked, asked, 1))).toEqual(['0', 'end', '1a']);
  });
});

describe('edits', () => {
  it('replace only what differs', () => {
    expect([changedPart('aa', 'aaa'), changedPart('abc', 'axc'), changedPart('a', 'a')]).toEqual([
      { from: 2, to: 2, insert: 'a' },
      { from: 1, to: 2, insert: 'x' },
      null,
    ]);
  });

  it('indent a new line as YAML needs it', () => {
    const lines = ['steps:', '  - run: a', '  - check: ', '  - drained', '  - { run: a }', '  en: >-', '# note:'];
    expect(lines.map(indentAfter)).toEqual([2, 4, 6, 2, 2, 4, 0]);
  });

  it.each([
    ['a one-line step', 'steps:\n  - run: a', 4, 2],
    ['a step with more keys', 'steps:\n  - run: a\n    expect:\n      count: 1\n\n  # next', 6, 2],
    ['an item of an inner list', 'steps:\n  - ask:\n      answers:\n        - en: a', 10, 8],
    ['an inner list, once the user has outdented', 'steps:\n  - ask:\n      answers:\n        - a', 4, 2],
    ['an item at the same column', 'steps:\n  - run: a\n    faults:\n    - a', 4, 4],
    ['a key that opens the list', 'steps:\n  - produce:', 6, 6],
    ['a line of a multi-line text', 'steps:\n  - say: |\n      Reasons: two', 6, 6],
    ['a multi-line text, once the user has outdented', 'steps:\n  - say: |\n      Text', 4, 2],
    ['a key outside any list', 'databases:\n  a: b', 2, 2],
  ])('place a dash after %s', (_, before, column, expected) => {
    expect(dashColumn(before.split('\n'), column)).toBe(expected);
  });
});
