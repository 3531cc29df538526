import { afterAll, beforeAll, expect, test } from 'vitest';
import { limits } from '../../../src/base/limits.js';
import { CachingServerPool } from '../../../src/explore/reply-cache/caching-server-pool.js';
import type { DatabaseServer } from '../../../src/postgres/database.js';
import { programs } from '../../../src/programs/registry.js';
import { runFindings } from '../../../src/stored/problems/run-findings.js';
import { wordings } from '../../../src/wording/wordings.js';
import { bundledScenarios } from '../../support/bundled.js';
import { openServer } from '../../support/server.js';
import { brokenByOperator, type ProgramMatrix, pageOf, playVariants } from './matrix.js';

let server: DatabaseServer;
let matrix: readonly ProgramMatrix[];
/** The runs whose findings do not agree with their verdict. */
const mismatches: string[] = [];
const verdicts = new Set<string>();
beforeAll(async () => {
  server = openServer({ limits: { scenarioMilliseconds: 3_600_000 } });
  matrix = await playVariants(bundledScenarios(), new CachingServerPool(server), (run, { name }, place) => {
    verdicts.add(run.verdict);
    const hasFindings = runFindings([run], wordings.en, limits.report).length > 0;
    if (hasFindings !== (run.verdict !== 'as-announced')) mismatches.push(`${name} ${run.variant} in ${place}`);
  });
}, 600_000);
afterAll(() => server.close());

test('some scenario catches each wrong variant, and none catches a correct one', () => {
  const caught = matrix.flatMap(({ program, caught }) =>
    program.variants
      .map(({ name }) => ({ name: `${program.name} ${name}`, places: [...(caught.get(name) ?? new Map()).keys()] }))
      .filter(({ name, places }) => places.some((place) => place !== brokenByOperator[name]))
      .map(({ name }) => name),
  );
  const wrong = programs.flatMap(({ name, variants }) =>
    variants.filter(({ correct }) => !correct).map((variant) => `${name} ${variant.name}`),
  );
  expect(caught).toEqual(wrong);
});

test('a run has findings exactly when it does not end as expected', () => {
  expect(mismatches).toEqual([]);
  expect([...verdicts].sort()).toEqual(['as-announced', 'inconclusive', 'not-as-announced']);
});

test('VARIANTS.md lists the scenarios that catch each variant', async () => {
  await expect(pageOf(matrix)).toMatchFileSnapshot('../../../scenarios/VARIANTS.md');
});
