import { expect, test } from 'vitest';
import { withoutTestSolutions } from '../../../../src/course/challenge/public-source.ts';

test.each([
  ['challenge:\n  goal: 0900\n  must-win: {a: b}\n  must-lose:\n    c: |\n      d\n', 'challenge:\n  goal: 0900\n'],
  ['challenge:\n  # x\n  "must-win": {a: b} # x\n\n    # x\n  goal: g\n', 'challenge:\n  goal: g\n'],
  [
    'challenge:\n  goal: |\n    # g\n  must-lose:\n# x\n    a: b\n    # x\n\n# kept\nid: i',
    'challenge:\n  goal: |\n    # g\n\n# kept\nid: i',
  ],
  ['challenge:\n  must-lose:\n    a:\n      b:\n  goal: g\n', 'challenge:\n  goal: g\n'],
  ['\ufeffchallenge:\r\n  goal: g\r\n  must-win:\r\n    a: b\r\nid: i', 'challenge:\n  goal: g\nid: i'],
  ['challenge: {must-win: {a: b}, goal: g, must-lose: {}}', 'challenge: { goal: g, }'],
  ['title: must-win\r\nchallenge: {goal: must-lose}', 'title: must-win\r\nchallenge: {goal: must-lose}'],
])('%j is published as %j', (source, published) => {
  expect(withoutTestSolutions(source)).toBe(published);
});
