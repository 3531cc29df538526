import { afterAll } from 'vitest';
import type { DatabaseServer } from '../../src/servers/postgres/database.ts';
import type { Run } from '../../src/simulator/engine/run.ts';
import type { Scenario } from '../../src/simulator/scenario/scenario.ts';
import { runAllBranches } from '../../src/simulator/suite/run-all-branches.ts';

/** The runs are large, and no test needs them after this file. */
afterAll(() => known.clear());

const known = new Map<string, Promise<readonly Run[]>>();

/**
 * Runs a scenario once and caches the result for the test file. The cache key ignores the id and the text hash, which
 * do not affect the run.
 */
export async function runCached(
  scenario: Scenario,
  variant: string | null,
  server: DatabaseServer,
  { withPicture = false } = {},
): Promise<readonly Run[]> {
  const key = JSON.stringify([{ ...scenario, id: null, hash: null }, variant]);
  // Always with a picture, so that the snapshots show that recording one changes no result.
  const runs = known.get(key) ?? runAllBranches(scenario, server, { variant: variant ?? undefined, withPicture: true });
  known.set(key, runs);
  // A report looks up the branch in its own scenario object.
  return (await runs).map(({ sessions, ...run }, index) => ({
    ...run,
    ...(withPicture && sessions && { sessions }),
    branch: scenario.branches[index] ?? run.branch,
  }));
}
