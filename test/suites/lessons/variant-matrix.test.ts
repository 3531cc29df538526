import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { limits } from '../../../src/common/base/limits.ts';
import { CachingServerPool } from '../../../src/explore/reply-cache/caching-server-pool.ts';
import { wordings } from '../../../src/simulator/messages/wordings.ts';
import { programs } from '../../../src/simulator/programs/registry.ts';
import { runFindings } from '../../../src/simulator/stored/problems/run-findings.ts';
import { bundledScenario, bundledScenarios } from '../../support/bundled.ts';
import { openServer } from '../../support/server.ts';
import { brokenByOperator, type ProgramMatrix, pageOf, playVariants } from './variant-matrix.ts';

const server = openServer({ limits: { scenarioMilliseconds: 3_600_000 } });
afterAll(() => server.close());

test('the first lesson catches exactly the variants that VARIANTS.md lists for it', async () => {
  const matrix = await playVariants([bundledScenario('duplicate-900')], new CachingServerPool(server), () => {});
  const caught = matrix.flatMap(({ caught }) => [...caught].filter(([, places]) => places.size > 0));
  expect(caught.map(([variant]) => variant)).toEqual([
    'split-history-first',
    'no-inbox',
    'offset-first',
    'no-rows-is-error',
    'save-after-false',
    'rollback-after-commit',
    'no-rollback',
  ]);
});

describe('every variant on every lesson', { tags: 'slow' }, () => {
  let matrix: readonly ProgramMatrix[];
  /** The runs whose findings do not agree with their verdict. */
  const mismatches: string[] = [];
  const verdicts = new Set<string>();
  beforeAll(async () => {
    matrix = await playVariants(bundledScenarios(), new CachingServerPool(server), (run, { name }, place) => {
      verdicts.add(run.verdict);
      const hasFindings = runFindings([run], wordings.en, limits.report).length > 0;
      if (hasFindings !== (run.verdict !== 'as-expected')) mismatches.push(`${name} ${run.variant} in ${place}`);
    });
  }, 600_000);

  test('every buggy variant is caught by some scenario, and no correct variant is', () => {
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
    expect([...verdicts].sort()).toEqual(['as-expected', 'inconclusive', 'not-as-expected']);
  });

  test('VARIANTS.md lists the scenarios that catch each variant', async () => {
    // Challenge programs run the student's code, so they have no buggy variants.
    const listed = matrix.filter(({ program }) => program.variants.some(({ correct }) => !correct));
    await expect(pageOf(listed)).toMatchFileSnapshot('../../../scenarios/VARIANTS.md');
  });
});
