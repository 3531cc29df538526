import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { ended, inFolder } from '../support/cli.js';
import { readText, root } from '../support/pages.js';
import { writeFiles } from '../support/write-files.js';

/** vitest's report of one quick and one slow test. */
function report(quick: string, slow: string): string {
  const assertionResults = [
    { fullName: 'one', status: quick, tags: [] },
    { fullName: 'two', status: slow, tags: ['slow'] },
  ];
  return JSON.stringify({ testResults: [{ name: 'a.test.ts', assertionResults }] });
}

function summarize(reports: Record<string, string>, ...results: string[]) {
  return inFolder(async (folder) => {
    writeFiles(folder, reports);
    const { code, out } = await ended(spawn(process.execPath, [join(root, '.ci/summary.mjs'), folder, ...results]));
    return { code, lines: out.trimEnd().split('\n') };
  });
}

test('CI counts each test once', async () => {
  const reports = { 'quick.json': report('passed', 'skipped'), 'slow.json': report('skipped', 'passed') };
  expect(await summarize(reports, 'lint:0:1', 'quick:0:2', 'slow:0:3')).toEqual({
    code: 0,
    lines: ['lint: ok (1 s)', 'quick: ok (1 tests, 2 s)', 'slow: ok (1 tests, 3 s)', '2 passed, 0 failed'],
  });
});

test('CI fails on a failed check, a failed or skipped test, and a missing report', async () => {
  const reports = { 'quick.json': report('failed', 'skipped'), 'slow.json': report('skipped', 'skipped') };
  expect(await summarize(reports, 'lint:2:1', 'quick:1:2', 'slow:0:3', 'browser:0:4')).toEqual({
    code: 1,
    lines: [
      'lint: FAILED (1 s)',
      '  exit code 2',
      'quick: FAILED (1 tests, 2 s)',
      '  failed: a.test.ts > one',
      'slow: FAILED (1 tests, 3 s)',
      '  skipped: a.test.ts > two',
      'browser: FAILED (0 tests, 4 s)',
      '  no test ran',
      '0 passed, 4 failed',
    ],
  });
});

test('CI prints the first lines of each failure before the totals', async () => {
  const message = '\u001b[31mError: 1\u001b[39m\n\n2\n    at run (node_modules/vitest/a.js:1:1)\n3\n4\n5\n6';
  const testResults = [
    {
      name: 'a.test.ts',
      assertionResults: [{ fullName: 'one', status: 'failed', tags: [], failureMessages: [message] }],
    },
    { name: 'b.test.ts', status: 'failed', message: 'Cannot find module', assertionResults: [] },
  ];
  expect(await summarize({ 'quick.json': JSON.stringify({ testResults }) }, 'quick:1:2')).toEqual({
    code: 1,
    lines: [
      'quick: FAILED (1 tests, 2 s)',
      '  failed: a.test.ts > one',
      '    Error: 1',
      '    2',
      '    3',
      '    4',
      '    5',
      '  failed: b.test.ts',
      '    Cannot find module',
      '0 passed, 2 failed',
    ],
  });
});

test('CI lists the ten slowest files of all parts', async () => {
  const durations = (...all: number[]) =>
    JSON.stringify(all.map((seconds) => ({ name: `${seconds}.test.ts`, seconds })));
  const reports = {
    'quick.json': report('passed', 'skipped'),
    'quick.durations.json': durations(1, 2, 3, 4, 5, 6, 30),
    'slow.json': report('skipped', 'passed'),
    'slow.durations.json': durations(7, 8, 9.6, 120),
  };
  expect((await summarize(reports, 'quick:0:2', 'slow:0:3')).lines).toEqual([
    'Slowest files:',
    '  120 s  120.test.ts (slow)',
    '   30 s  30.test.ts (quick)',
    '   10 s  9.6.test.ts (slow)',
    '    8 s  8.test.ts (slow)',
    '    7 s  7.test.ts (slow)',
    '    6 s  6.test.ts (quick)',
    '    5 s  5.test.ts (quick)',
    '    4 s  4.test.ts (quick)',
    '    3 s  3.test.ts (quick)',
    '    2 s  2.test.ts (quick)',
    'quick: ok (1 tests, 2 s)',
    'slow: ok (1 tests, 3 s)',
    '2 passed, 0 failed',
  ]);
});

test('the GitHub workflow runs every part of .ci/run', () => {
  const [, parts] = /^all_parts=\((.*)\)$/m.exec(readText('.ci/run'))!;
  expect(parse(readText('.github/workflows/ci.yml')).jobs.part.strategy.matrix.part).toEqual(parts!.split(' '));
});

test('the weekly workflow runs every suite of .ci/weekly, and each is an npm script', () => {
  const suites = readText('.ci/weekly').match(/(?<=^ {2})[a-z]+(?= {2})/gm)!;
  const jobs: string[] = parse(readText('.github/workflows/weekly.yml')).jobs.suite.strategy.matrix.suite;
  expect([...new Set(jobs.map((job) => job.split(' ')[0]))]).toEqual(suites);
  const { scripts } = JSON.parse(readText('package.json'));
  expect(suites.filter((suite) => !scripts[`test:${suite}`])).toEqual([]);
});

/** The only `npm` in `PATH` prints its arguments. */
function publish(files: Record<string, string>, ...args: string[]) {
  return inFolder((cwd) => {
    writeFiles(cwd, files);
    writeFileSync(join(cwd, 'npm'), '#!/bin/sh\necho "$@"\n', { mode: 0o755 });
    return ended(spawn(process.execPath, [join(root, '.ci/publish.mjs'), ...args], { cwd, env: { PATH: cwd } }));
  });
}

test('a complete release is published with provenance', { tags: 'posix' }, async () => {
  const files = {
    'package.json': '{ "version": "1.2.0", "repository": "https://example.com/a.git" }',
    'CHANGELOG.md': '# Changelog\n\n## 1.2.0 (2027-03-04)\n',
    'inbox-sim-1.2.0.tgz': '',
  };
  const out = 'publish ./inbox-sim-1.2.0.tgz --provenance --access public --dry-run\n';
  expect(await publish(files, 'v1.2.0', '--dry-run')).toMatchObject({ code: 0, out, err: '' });
  expect(await publish(files, 'v1.2.0', '--dryrun')).toMatchObject({ code: 2, out: '' });
});

test('an incomplete release gets all its problems, and is not published', async () => {
  const files = { 'package.json': '{ "version": "1.2.0" }', 'CHANGELOG.md': '## Unreleased\n## 1.2.0 (2027-03-04)\n' };
  const { code, out, err } = await publish(files, 'v1.3.0');
  expect({ code, out, problems: err.trimEnd().split('\n') }).toEqual({
    code: 1,
    out: '',
    problems: [
      'The tag is v1.3.0, but package.json has the version 1.2.0.',
      'CHANGELOG.md must start with the release "## 1.2.0 (YYYY-MM-DD)".',
      'package.json has no "repository", which provenance needs.',
      'There is no ./inbox-sim-1.2.0.tgz. Run "npm pack" first.',
    ],
  });
});
