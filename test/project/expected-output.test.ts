import { expect, test } from 'vitest';
import { findFilesWith, findSnapshotTests } from '../../scripts/expected-output.mjs';
import { readText } from './docs/pages.js';

test.each([
  ['test/cli/commands/run/step.test.ts', ['test/cli/commands/run/step.test.ts']],
  ['test/cli/commands/run/__snapshots__/step.test.ts.snap', ['test/cli/commands/run/step.test.ts']],
  ['test/output/report/compare/texts/any.txt', ['test/output/report/compare/comparison.test.ts']],
  ['scenarios/__snapshots__/duplicate-900.txt', ['test/lessons/runs.test.ts', 'test/lessons/variant-matrix.test.ts']],
  ['test/common/base/time.test.ts', []],
  ['README.md', []],
])('npm run test:update finds the tests that write %s', (file, tests) => {
  expect(findSnapshotTests([file])).toEqual(tests);
});

test('npm run test:update finds words across a line break', () => {
  const file = 'test/cli/commands/check/check.en.txt';
  const [words = ''] = /\w+ \w+\n *\w+ \w+/.exec(readText(file)) ?? [];
  expect(findFilesWith([words.replace(/\s+/g, ' ')])).toContain(file);
});
