import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { diagnoseParts } from '../../../../src/course/challenge/diagnose-parts.ts';
import { diagnoseScenario } from '../../../../src/simulator/diagnosis/scenario.ts';
import { withScope } from '../../../../src/simulator/diagnosis/scope.ts';
import { parseFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import type { Scenario } from '../../../../src/simulator/scenario/scenario.ts';
import { type CorrectMutants, listCandidates } from '../../../support/mutants/candidates.ts';
import { root } from '../../../support/pages.ts';
import { solutions } from './solutions.ts';

const patterns = ['scenarios/**/*.yaml', 'examples/**/*.yaml', 'test/**/*.yaml', '!**/node_modules'];
const entries: CorrectMutants[] = parse(readFileSync(`${root}/test/support/mutants/correct.yaml`, 'utf8'));

function listCorrectMutants(scenario: Scenario) {
  const own = entries.filter(({ challenges }) => challenges.includes(scenario.id));
  return listCandidates(scenario, []).filter(({ group, name }) =>
    own.some(({ mutants }) => mutants[group]?.includes(name)),
  );
}

test('no scenario and no correct solution in the repository gets a hint', { timeout: 60_000 }, () => {
  const hints: unknown[] = [];
  let solutionCount = 0;
  for (const path of globSync(patterns, { cwd: root })) {
    const file = readScenario(`${root}/${path}`);
    const loaded = file.text.includes('code:') ? parseFile(file) : null;
    if (loaded?.kind !== 'scenario') continue;
    const { scenario, warnings } = loaded;
    for (const found of diagnoseScenario(file.text, loaded))
      if (!warnings.includes(found)) hints.push([path, found.args]);
    if (scenario.challenge?.kind !== 'fix') continue;
    const { parts, testSolutions } = scenario.challenge;
    const correct = [
      Object.fromEntries(parts.map(({ id, solution, start }) => [id, solution ?? start])),
      ...testSolutions.filter(({ mustWin }) => mustWin).map(({ texts }) => texts),
      ...listCorrectMutants(scenario).map(({ texts }) => texts),
      ...Object.values((path.startsWith('scenarios') && solutions[scenario.id]?.right) || {}),
    ];
    solutionCount += correct.length;
    const scoped = parts.map((part) => withScope(part, scenario));
    hints.push(...correct.flatMap((texts) => diagnoseParts(scoped, texts).map((hint) => [path, hint])));
  }
  expect(hints).toEqual([]);
  expect(solutionCount).toBeGreaterThan(50);
});
