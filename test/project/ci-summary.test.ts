import { join } from 'node:path';
import { expect, test } from 'vitest';
import { summarize } from '../../.ci/summary.mjs';
import { root } from '../support/pages.ts';

const lint = { name: 'lint', budget: 1 };
const unit = { name: 'unit', budget: 2, projects: ['unit'] };
const slow = { name: 'slow-core', budget: 10, projects: ['unit'], isSlow: true };
const header = 'part             result   tests    time  budget';

/** vitest's report of a test of the gate, a slow test, and a test that CI does not run. */
function report(gateStatus: string, slowStatus: string) {
  const assertionResults = [
    { fullName: 'one', status: gateStatus, tags: [] },
    { fullName: 'two', status: slowStatus, tags: ['slow'] },
    { fullName: 'three', status: 'skipped', tags: ['matrix'] },
    { fullName: 'four', status: 'skipped', tags: ['slow', 'matrix'] },
  ];
  return [{ name: join(root, 'a.test.ts'), assertionResults }];
}

test('CI counts each test once, and passes a part that is over its budget', () => {
  const results = [
    { part: lint, exitCode: 0, seconds: 60.4 },
    { part: unit, exitCode: 0, seconds: 121, files: report('passed', 'skipped') },
    { part: slow, exitCode: 0, seconds: 3, files: report('skipped', 'passed') },
  ];
  expect(summarize(results)).toEqual({
    isPassed: true,
    lines: [
      header,
      'lint             ok                1:00    1:00',
      'unit             ok           1    2:01    2:00  over budget',
      'slow-core        ok           1    0:03   10:00',
      'total            ok           2    3:04   13:00',
      '',
      '2 passed, 0 failed',
    ],
  });
});

test('CI fails on a failed check, a failed or skipped test, and a missing report', () => {
  const results = [
    { part: lint, exitCode: 2, seconds: 1 },
    { part: unit, exitCode: 1, seconds: 2, files: report('failed', 'skipped') },
    { part: slow, exitCode: 0, seconds: 3, files: report('skipped', 'skipped') },
    { part: { ...unit, name: 'browser' }, exitCode: 0, seconds: 4 },
  ];
  expect(summarize(results)).toEqual({
    isPassed: false,
    lines: [
      header,
      'lint             FAILED            0:01    1:00',
      'unit             FAILED       1    0:02    2:00',
      'slow-core        FAILED       1    0:03   10:00',
      'browser          FAILED            0:04    2:00',
      'total            FAILED       2    0:10   15:00',
      '',
      'lint: exit code 2',
      'unit: failed: a.test.ts > one',
      'slow-core: skipped: a.test.ts > two',
      'browser: no test ran',
      '0 passed, 4 failed',
    ],
  });
});

test('CI prints the first lines of each failure before the totals', () => {
  const message = '\u001b[31mError: 1\u001b[39m\n\n2\n    at run (node_modules/vitest/a.js:1:1)\n3\n4\n5\n6';
  const files = [
    {
      name: join(root, 'a.test.ts'),
      assertionResults: [{ fullName: 'one', status: 'failed', tags: [], failureMessages: [message] }],
    },
    { name: join(root, 'b.test.ts'), status: 'failed', message: 'Cannot find module', assertionResults: [] },
  ];
  expect(summarize([{ part: unit, exitCode: 1, seconds: 2, files }]).lines.slice(4)).toEqual([
    'unit: failed: a.test.ts > one\n    Error: 1\n    2\n    3\n    4\n    5',
    'unit: failed: b.test.ts\n    Cannot find module',
    '0 passed, 2 failed',
  ]);
});

test('CI lists the ten slowest files of all parts', () => {
  const timeFiles = (...times: number[]) => times.map((seconds) => ({ name: join(root, `${seconds}.ts`), seconds }));
  const results = [
    { part: unit, exitCode: 0, seconds: 2, durations: timeFiles(1, 2, 3, 4, 5, 6, 30) },
    { part: slow, exitCode: 0, seconds: 3, durations: timeFiles(7, 8, 9.6, 120) },
  ];
  expect(summarize(results).lines.slice(0, 13)).toEqual([
    'Slowest files:',
    '   2:00  120.ts (slow-core)',
    '   0:30  30.ts (unit)',
    '   0:10  9.6.ts (slow-core)',
    '   0:08  8.ts (slow-core)',
    '   0:07  7.ts (slow-core)',
    '   0:06  6.ts (unit)',
    '   0:05  5.ts (unit)',
    '   0:04  4.ts (unit)',
    '   0:03  3.ts (unit)',
    '   0:02  2.ts (unit)',
    '',
    header,
  ]);
});
