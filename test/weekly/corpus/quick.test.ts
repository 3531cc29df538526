// Compares `verify --quick` with a full run. Its schedules are chosen on the labelled set, and measured on the reported one.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, test } from 'vitest';
import { buildReported, foundByChance, missed, numberOf, verdictOf } from './reported.ts';
import { selectFolders, selection } from './selection.ts';

interface Exposure {
  readonly bugs: readonly { severity: string; schedules: string[] }[];
}

const selectBuggy = (pattern: string) => (selection.isBuildOnly ? [] : selectFolders(pattern, 'quick/'));

for (const folder of selectBuggy('labelled/*/wrong-*')) {
  test.concurrent(`a quick run of ${folder} has a schedule for each recorded bug`, async ({ expect }) => {
    const { bugs }: Exposure = JSON.parse(readFileSync(join(import.meta.dirname, folder, 'exposure.json'), 'utf8'));
    const { report } = await verdictOf(folder, 'service.yaml', '--quick', '--list');
    const ids = new Set(report.match(/(?<=^ {4})\S+/gm));
    const isListed = (schedule: string) => ids.has(schedule.split(':')[0]!);
    const failures = bugs.filter(({ severity }) => severity === 'failed');
    const uncovered = failures.filter(({ schedules }) => !schedules.some(isListed));
    expect(failures).not.toEqual([]);
    expect(uncovered, report).toEqual([]);
  });
}

const measured = selectBuggy('reported/[0-9]*').filter((folder) => !missed.includes(numberOf(folder)));
const totals = { full: { bugs: 0, seconds: 0 }, quick: { bugs: 0, seconds: 0 } };

async function measure(folder: string, mode: keyof typeof totals) {
  const start = performance.now();
  const verdict = await verdictOf(folder, 'wrong.yaml', ...(mode === 'quick' ? ['--quick'] : []));
  const seconds = Math.round((performance.now() - start) / 1000);
  totals[mode].seconds += seconds;
  writeFileSync(join(selection.folder, `reported/${numberOf(folder)}-${mode}.txt`), verdict.report);
  return { ...verdict, seconds };
}

if (measured.length > 0) {
  beforeAll(buildReported, 20 * 60_000);
  afterAll(() => console.table(totals));
}

for (const folder of measured) {
  test.concurrent(`a quick run of ${folder} fails only if a full run does`, async ({ expect }) => {
    const full = await measure(folder, 'full');
    const quick = await measure(folder, 'quick');
    const hasBug = full.code === 1 || full.warnings.length > 0;
    const isFound = quick.code === 1 || (full.code !== 1 && quick.warnings.length > 0);
    if (hasBug) totals.full.bugs++;
    if (hasBug && isFound) totals.quick.bugs++;
    console.log(`${folder} ${isFound ? 'found' : 'missed'} in ${quick.seconds} of ${full.seconds} s`);
    expect(hasBug || foundByChance.includes(numberOf(folder)), full.report).toBe(true);
    expect([0, full.code], quick.report).toContain(quick.code);
  });
}
