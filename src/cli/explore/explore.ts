import { withoutScenarioTimeout } from '../../servers/postgres/limit-options.ts';
import { withCommand } from '../../simulator/commands/scenario-command.ts';
import type { ExploreFlags } from './explore-flags.ts';

/** Starts PostgreSQL, then loads and runs the rest of the command. Returns the exit code. */
export async function explore(target: string, flags: ExploreFlags): Promise<number> {
  return withCommand(target, withoutScenarioTimeout(flags), async (command) => {
    const { exploreScenario } = await import('./explore-scenario.ts');
    return exploreScenario(command);
  });
}
