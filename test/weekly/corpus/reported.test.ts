import { beforeAll, expect, test } from 'vitest';
import { buildReported, foundByChance, missed, numberOf, verdictOf } from './reported.ts';
import { selectFolders, selection } from './selection.ts';

const folders = selectFolders('reported/[0-9]*');
if (folders.length > 0) beforeAll(buildReported, 20 * 60_000);

for (const folder of selection.isBuildOnly ? [] : folders) {
  const number = numberOf(folder);
  const isMissed = missed.includes(number);
  test.concurrent(`${folder} is ${isMissed ? 'missed' : 'found'}, and its fixed version passes`, async () => {
    const wrong = await verdictOf(folder, 'wrong.yaml');
    const right = await verdictOf(folder, 'right.yaml');
    const isFound = wrong.code === 1 || wrong.warnings.some((line) => !right.warnings.includes(line));
    if (!foundByChance.includes(number)) expect(isFound, wrong.report).toBe(!isMissed);
    expect(right.code, right.report).toBe(0);
  });
}
