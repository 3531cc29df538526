import { expect, test } from 'vitest';
import { findFilesWith, findSnapshotTests } from '../../scripts/expected-output.mjs';
import { readText } from '../support/pages.ts';

test.each([
  ['test/integration/simulator/commands/run/step.test.ts', ['test/integration/simulator/commands/run/step.test.ts']],
  [
    'test/integration/simulator/commands/run/__snapshots__/step.test.ts.snap',
    ['test/integration/simulator/commands/run/step.test.ts'],
  ],
  [
    'test/integration/simulator/report/compare/texts/any.txt',
    ['test/integration/simulator/report/compare/comparison.test.ts'],
  ],
  [
    'scenarios/__snapshots__/duplicate-900.txt',
    ['test/suites/lessons/lessons.test.ts', 'test/suites/lessons/variant-matrix.test.ts'],
  ],
  ['test/unit/common/base/time.test.ts', []],
  ['README.md', []],
])('npm run test:update finds the tests that write %s', (file, tests) => {
  expect(findSnapshotTests([file])).toEqual(tests);
});

test('npm run test:update finds words across a line break', () => {
  const file = 'test/integration/course/commands/check/check.en.txt';
  const [words = ''] = /\w+ \w+\n *\w+ \w+/.exec(readText(file)) ?? [];
  expect(findFilesWith([words.replace(/\s+/g, ' ')])).toContain(file);
});
