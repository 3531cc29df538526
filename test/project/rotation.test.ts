import { execFileSync, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const script = fileURLToPath(new URL('../../.ci/rotation.mjs', import.meta.url));
const { always, outside, seconds, shares, slowFiles } = await import(script);
const slow: string[] = slowFiles();

test('a file is slow also if only a file that it imports marks the tests', () => {
  expect(['test/lessons/played.test.ts', 'test/verify/turns.test.ts'].map((path) => slow.includes(path))).toEqual([
    true,
    false,
  ]);
});

test('each slow file runs in every CI run, or in exactly one share', () => {
  expect([...always, ...shares().flat()].sort()).toEqual([...slow, ...outside].sort());
});

test('the times name only what exists', () => {
  expect(Object.keys(seconds).filter((name) => ![...slow, ...outside].includes(name))).toEqual([]);
});

test('a run gets the files that always run and its share, and a wrong share is refused', () => {
  const lines = execFileSync(process.execPath, [script, '2'], { encoding: 'utf8', stdio: 'pipe' }).trim().split('\n');
  expect(lines.map((line) => line.split(' ')[1])).toEqual([...always, ...shares()[1]]);
  expect(spawnSync(process.execPath, [script, '0']).status).toBe(2);
});
