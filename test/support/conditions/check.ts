import { readFileSync } from 'node:fs';
import type { SurvivesItem } from '../../../src/common/model/survives.ts';
import { ConditionChecker, type ConditionResult } from '../../../src/explore/conditions/checklist.ts';
import type { SubtestBound } from '../../../src/explore/conditions/subtest.ts';
import { explore } from '../../../src/explore/explore.ts';
import { resolveBound } from '../../../src/explore/search-scenario.ts';
import type { DatabaseServer } from '../../../src/servers/postgres/database.ts';
import type { BaseScenario } from '../../../src/simulator/scenario/generate/scenario-yaml.ts';
import { loadValidScenario } from '../play.ts';

export function readTextbook(name: string): string {
  return readFileSync(new URL(`textbook/${name}.yaml`, import.meta.url), 'utf8');
}

export function toBase(source: string): BaseScenario {
  return { source, scenario: loadValidScenario(source), branch: null, variant: null, processes: 1 };
}

/** The ordinary search injects no fault here, because these tests are about the derived ones. */
export async function check(
  server: DatabaseServer,
  source: string,
  ...survives: SurvivesItem[]
): Promise<ConditionResult[]> {
  const search = (base: BaseScenario, { maxFaults, runsLast, maxDepth }: SubtestBound) =>
    explore(base, server, {
      maxDepth,
      bound: { ...resolveBound({ maxFaults }), runsLast },
      shouldStop: ({ foundViolation }) => foundViolation,
    });
  const ordinary = await search(toBase(source), { maxFaults: 0, runsLast: [] });
  const { signal } = new AbortController();
  const checker = new ConditionChecker(ordinary.base, survives, {
    server,
    signal,
    search,
    shouldContinue: async () => true,
  });
  return checker.check(ordinary, () => ({ search: Number.POSITIVE_INFINITY, control: Number.POSITIVE_INFINITY }));
}
