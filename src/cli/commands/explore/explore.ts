import { withoutScenarioTimeout } from '../../../app/limits.js';
import { startCommand } from '../scenario-command.js';
import type { ExploreFlags } from './explore-flags.js';

/** Tries everything that can happen in the world of a scenario. Returns the exit code. */
export async function explore(wanted: string, flags: ExploreFlags): Promise<number> {
  const command = startCommand(wanted, withoutScenarioTimeout(flags));
  const { exploreScenario } = await import('./explore-scenario.js');
  return exploreScenario(command);
}
