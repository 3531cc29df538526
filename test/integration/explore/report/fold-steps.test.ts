import { expect, test } from 'vitest';
import { exploreWordings } from '../../../../src/explore/messages/explore-wordings.ts';
import { foldSteps } from '../../../../src/explore/report/fold-steps.ts';

test.each([
  ['e1 e2 e3 run', ['1 e1', '2 e2', '3 e3', '4 run']],
  ['e1 e2 e3 e4 e5 run', ['1 e1', '2 and so on, up to step 5', '6 run']],
  ['send run 1s run 2s run 4s run 8s run', ['1 send', '2 run', '3 1s', '4 and so on, up to step 9', '10 run']],
])('folds the steps %s, and keeps their numbers', (headings, expected) => {
  const steps = headings.split(' ').map((heading) => ({ heading, operations: '', faults: [] }));
  expect(foldSteps(steps, exploreWordings.en).map(({ number, heading }) => `${number} ${heading}`)).toEqual(expected);
});

test('folds steps that differ only in a row count, but keeps a statement that matched no row', () => {
  const results = ['1 row', '2 rows', '3 rows', '4 rows', 'no row'];
  const steps = results.map((result) => ({ heading: 'run', operations: `SELECT → ${result}, commit`, faults: [] }));
  expect(foldSteps(steps, exploreWordings.en).map(({ number }) => number)).toEqual([1, 2, 5]);
});
