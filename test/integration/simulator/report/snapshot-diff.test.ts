import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { wordings } from '../../../../src/simulator/messages/wordings.ts';
import { headingLine, outlineSnapshot } from '../../../../src/simulator/report/snapshot-diff/outline.ts';
import { snapshotDiff } from '../../../../src/simulator/report/snapshot-diff/snapshot-diff.ts';

/** Each step is its heading, followed by its other lines. */
function branch(steps: readonly string[], end = '   ✓ drained holds'): string {
  const numbered = steps.map((heading, index) => headingLine({ number: index + 1, heading }));
  return [...numbered, `end\n${end}`].join('\n\n');
}

const snapshot = (...parts: string[]) => ['id · title', ...parts, 'As announced.'].join('\n\n').split('\n');
const diff = (stored: string[], found: string[], maxLines = 40) => snapshotDiff(stored, found, wordings.en, maxLines);
const labels = (lines: string[]) => lines.filter((line) => line.startsWith('@@'));
const begin = 'A · BEGIN';
const insert = 'A · INSERT\n     sql INSERT 0 1\n\n   + 1';
const commit = 'A · COMMIT';

test('an added step is the only hunk, although later steps and references to them are renumbered', () => {
  const stored = snapshot(branch([begin, insert, commit], '     2 rows. (step 3)'));
  const found = snapshot(branch([begin, 'Hello', insert, commit], '     2 rows. (step 4)'));
  expect(diff(stored, found)).toEqual(['@@ step 2 added @@', '+ 2  Hello']);
  expect(diff(found, stored)).toEqual(['@@ old step 2 removed @@', '- 2  Hello']);
});

test('a reference to another step is a change', () => {
  const steps = [begin, insert, commit];
  expect(diff(snapshot(branch(steps, '     x (step 3)')), snapshot(branch(steps, '     x (step 2)')))).toEqual([
    '@@ end @@',
    '  end',
    '-      x (step 3)',
    '+      x (step 2)',
  ]);
});

test('a changed step that also moved shows its heading and its change', () => {
  const long = (last: string) => ['A · SELECT', ...['a', 'b', 'c', 'd', last].map((row) => `   ${row}`)].join('\n');
  const inBranch = (...steps: string[]) => snapshot('branch 1 of 1: only', branch(steps));
  expect(diff(inBranch(long('e')), inBranch('Hello', long('f'))).slice(2)).toEqual([
    '@@ branch 1 (only) · step 2 (was 1) @@',
    '  2  A · SELECT',
    '  ...',
    '     b',
    '     c',
    '     d',
    '-    e',
    '+    f',
  ]);
});

test('a change in shared steps is shown once, and a new branch does not change the others', () => {
  const stored = snapshot('branch 1 of 2: a', branch([begin, commit]), 'branch 2 of 2: b', branch([begin, insert]));
  const found = snapshot(
    'branch 1 of 3: new',
    branch(['Other']),
    'branch 2 of 3: a',
    branch(['Hello', begin, commit]),
    'branch 3 of 3: c',
    branch(['Hello', begin, insert]),
  );
  expect(labels(diff(stored, found))).toEqual([
    '@@ branch 1 (new) · added @@',
    '@@ branches 2, 3 · step 1 added @@',
    '@@ branch 3 (c) · title @@',
  ]);
});

test('a question belongs to the step after it', () => {
  const found = snapshot(branch([begin, commit]).replace('2  ', '   Question: Why?\n\n2  '));
  expect(labels(diff(snapshot(branch([begin, commit])), found))).toEqual(['@@ step 2 @@']);
});

test('thousands of steps whose headings start with a digit', () => {
  const steps = Array.from({ length: 3000 }, (_, index) => `${index}s later`);
  const found = [...steps.slice(0, 50), 'Hello', ...steps.slice(50)];
  expect(diff(snapshot(branch(steps)), snapshot(branch(found)))).toEqual(['@@ step 51 added @@', '+ 51 Hello']);
});

test('a long diff says how to see the rest, and does not end with a label', () => {
  const stored = snapshot(branch([]));
  const found = snapshot(branch(['a', 'b', 'c']));
  expect(diff(stored, found, 3)).toEqual([
    '@@ step 1 added @@',
    '+ 1  a',
    '... 4 more lines; add --full-diff to see all',
  ]);
  expect(diff(stored, found, Infinity)).toHaveLength(6);
});

test('a file that was edited by hand still gets a diff', () => {
  const found = snapshot(branch([begin]));
  expect(
    diff(
      found.map((line) => line.replace(/^1/, '7')),
      found,
    ),
  ).toContain('- 7  A · BEGIN');
  expect(diff(['nonsense'], found)).toContain('- nonsense');
});

test('the outline of each bundled snapshot has all its lines, and consecutive step numbers', () => {
  const folder = new URL('../../../../scenarios/__snapshots__/', import.meta.url);
  for (const name of readdirSync(folder)) {
    const lines = readFileSync(new URL(name, folder), 'utf8').split('\n');
    const { header, branches, verdict } = outlineSnapshot(lines);
    const body = branches.flatMap(({ steps, end }) => [...steps.flatMap((step) => step.lines), ...end]);
    const kept = lines.filter((line) => line !== '' && !/^branch \d+ of/.test(line));
    expect([...header, ...body, ...verdict].filter(Boolean), name).toEqual(kept);
    for (const { steps } of branches) expect(steps.at(-1)?.number, name).toBe(steps.length);
  }
});
