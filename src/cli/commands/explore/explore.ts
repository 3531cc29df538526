import { withoutScenarioTimeout } from '../../../app/limits.js';
import { startCommand } from '../scenario-command.js';
import type { ExploreFlags } from './explore-flags.js';

/** Starts PostgreSQL, then loads and runs the rest of the command. Returns the exit code. */
export async function explore(target: string, flags: ExploreFlags): Promise<number> {
  const command = startCommand(target, withoutScenarioTimeout(flags));
  const { exploreScenario } = await import('./explore-scenario.js');
  return exploreScenario(command);
}
