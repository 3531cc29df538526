import { startEngine } from '../../engine.js';
import { readScenario } from '../../scenario-files.js';
import { languageOf } from '../../terminal/terminal.js';
import type { ExploreFlags } from '../explore-flags.js';
import { limitBounds } from '../run/run-flags.js';

/** Tries everything that can happen in the world of a scenario. Returns the exit code. */
export async function explore(wanted: string, flags: ExploreFlags): Promise<number> {
  const lang = languageOf(flags.lang, process.stdout, process.env);
  const file = readScenario(wanted);
  // How much is tried is bounded by the budget; PostgreSQL may work for as long as that takes.
  const engine = startEngine({ ...flags, scenarioTimeout: limitBounds.scenarioTimeout[1] });
  const { exploreScenario } = await import('./explore-scenario.js');
  return exploreScenario(file, flags, lang, engine);
}
