import { type Exploration, type ExploreOptions, explore } from '../../src/explore/explore.js';
import type { DatabaseServer } from '../../src/postgres/ports.js';
import type { BaseScenario } from '../../src/scenario/generate/scenario-yaml.js';
import { scenarioOf } from './play.js';

export interface Wanted extends Pick<ExploreOptions, 'bound' | 'chooser'>, Partial<Omit<BaseScenario, 'source'>> {
  /** How many are played at most. */
  readonly schedules?: number;
}

/** Explores the world of a scenario's text, in its first branch where none is named. */
export function explored(server: DatabaseServer, source: string, wanted: Wanted): Promise<Exploration> {
  const { schedules = Number.POSITIVE_INFINITY, bound, chooser, ...rest } = wanted;
  const scenario = scenarioOf(source);
  const branch = scenario.branches[0]?.name ?? null;
  const world = { source, scenario, branch, variant: null, processes: 1, ...rest };
  return explore(world, server, { bound, chooser, shouldStop: ({ played }) => played >= schedules });
}
