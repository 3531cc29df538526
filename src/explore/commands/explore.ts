import { withoutScenarioTimeout } from '../../servers/postgres/limit-options.js';
import { withCommand } from '../../simulator/commands/scenario-command.js';
import type { ExploreFlags } from './explore-flags.js';

/** Starts PostgreSQL, then loads and runs the rest of the command. Returns the exit code. */
export async function explore(target: string, flags: ExploreFlags): Promise<number> {
  return withCommand(target, withoutScenarioTimeout(flags), async (command) => {
    const { exploreScenario } = await import('./explore-scenario.js');
    return exploreScenario(command);
  });
}
