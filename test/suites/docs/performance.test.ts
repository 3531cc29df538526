import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readText, root } from '../../support/pages.ts';

const bench = 'test/manual/bench/README.md';

/** The cells of the table in the section, without its head. */
function rowsOf(path: string, heading: string): string[][] {
  const sections = readText(path).split(/^## /m);
  const lines = sections.find((text) => text.startsWith(`${heading}\n`))?.match(/^\|.*/gm) ?? [];
  return lines.slice(2).map((line) =>
    line
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
}

test.each(['Current figures', 'What is measured'])('"%s" includes every benchmark result', (heading) => {
  const help = execFileSync(process.execPath, [join(root, 'test/manual/bench/main.mjs'), '--help'], {
    encoding: 'utf8',
  });
  const figures = help.split('Figures:')[1]?.trim().split(/\s+/);
  const listed = rowsOf(bench, heading).flatMap(([names = '']) => names.match(/[a-z-]+/g));
  expect(listed.sort()).toEqual(figures?.sort());
});

test('the timings in the manual match the benchmark results', () => {
  const measured = Object.fromEntries(rowsOf(bench, 'Current figures').map(([figure, , time]) => [figure, time]));
  const stated = rowsOf('docs/reference/performance.md', 'Run times').map(([, time, figure = '']) => [figure, time]);
  expect(stated).not.toEqual([]);
  expect(stated).toEqual(stated.map(([figure = '']) => [figure, measured[figure]]));
});
