import { afterAll } from 'vitest';
import type { Run } from '../../src/engine/run.js';
import type { DatabaseServer } from '../../src/postgres/database.js';
import type { Scenario } from '../../src/scenario/scenario.js';
import { playScenario } from '../../src/suite/play.js';

/** The runs are large, and nobody asks for them after the last test of the file. */
afterAll(() => known.clear());

const known = new Map<string, Promise<readonly Run[]>>();

/**
 * Plays a scenario for all tests of this process that ask for the same one: its steps and stores decide what happens, and
 * its id and the digest of its text do not.
 */
export async function played(
  scenario: Scenario,
  variant: string | null,
  server: DatabaseServer,
  { withPicture = false } = {},
): Promise<readonly Run[]> {
  const key = JSON.stringify([{ ...scenario, id: null, hash: null }, variant]);
  // Always with a picture, so that the snapshots show that recording one changes no result.
  const runs = known.get(key) ?? playScenario(scenario, server, { variant: variant ?? undefined, withPicture: true });
  known.set(key, runs);
  // A report finds a branch among those of its own scenario.
  return (await runs).map(({ sessions, ...run }, index) => ({
    ...run,
    ...(withPicture && sessions && { sessions }),
    branch: scenario.branches[index] ?? run.branch,
  }));
}
