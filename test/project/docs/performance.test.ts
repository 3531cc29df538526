import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readText, root } from './pages.js';

test('the page explains every figure of the bench', () => {
  const help = execFileSync(process.execPath, [join(root, 'test/outside/bench/main.mjs'), '--help'], {
    encoding: 'utf8',
  });
  const figures = help.split('Figures:')[1]?.trim().split(/\s+/);
  const [section = ''] = readText('docs/performance.md').match(/^## What is measured$.*?^## /ms) ?? [];
  const firstCells = section.match(/^\| `.*?\|/gm)?.join('');
  expect(firstCells?.match(/[a-z-]+/g)?.sort()).toEqual(figures?.sort());
});
