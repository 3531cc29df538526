import { afterAll, beforeAll, expect, test } from 'vitest';
import { CachingServerPool } from '../../../src/explore/reply-cache/caching-server-pool.js';
import type { DatabaseServer } from '../../../src/postgres/database.js';
import { programs } from '../../../src/programs/registry.js';
import { runFindings } from '../../../src/report/findings/run-findings.js';
import { wordings } from '../../../src/wording/wordings.js';
import { bundledScenarios } from '../../support/bundled.js';
import { openServer } from '../../support/server.js';
import { byHand, type ProgramMatrix, pageOf, playVariants } from './matrix.js';

let server: DatabaseServer;
let matrix: readonly ProgramMatrix[];
/** The runs whose findings do not agree with their verdict. */
const unlike: string[] = [];
const verdicts = new Set<string>();
beforeAll(async () => {
  server = openServer({ limits: { scenarioMilliseconds: 3_600_000 } });
  matrix = await playVariants(bundledScenarios(), new CachingServerPool(server), (run, { name }, place) => {
    verdicts.add(run.verdict);
    const hasFindings = runFindings([run], wordings.en).length > 0;
    if (hasFindings !== (run.verdict !== 'as-announced')) unlike.push(`${name} ${run.variant} in ${place}`);
  });
}, 600_000);
afterAll(() => server.close());

test('every wrong variant is caught by a scenario, and no right one by any', () => {
  const caught = matrix.flatMap(({ program, caught }) =>
    program.variants
      .map(({ name }) => ({ name: `${program.name} ${name}`, places: [...(caught.get(name) ?? new Map()).keys()] }))
      .filter(({ name, places }) => places.some((place) => place !== byHand[name]))
      .map(({ name }) => name),
  );
  const wrong = programs.flatMap(({ name, variants }) =>
    variants.filter(({ correct }) => !correct).map((variant) => `${name} ${variant.name}`),
  );
  expect(caught).toEqual(wrong);
});

test('there are findings exactly where a run is not as announced', () => {
  expect(unlike).toEqual([]);
  expect([...verdicts].sort()).toEqual(['as-announced', 'inconclusive', 'not-as-announced']);
});

test('the page says who is caught where', async () => {
  await expect(pageOf(matrix)).toMatchFileSnapshot('../../../scenarios/VARIANTS.md');
});
