import type { Run, RunOptions, RunVerdict } from '../engine/run.js';
import type { DatabaseServer } from '../postgres/ports.js';
import type { BranchSpec, Scenario } from '../scenario/scenario.js';
import { playBranch } from './play-branch.js';

export interface PlayOptions extends RunOptions {
  readonly onBranchStart?: (branch: BranchSpec) => void;
  readonly onBranchEnd?: (run: Run) => void;
}

/** Plays every branch of a scenario, each in a fresh world. Errors of {@link playBranch} propagate. */
export async function playScenario(
  scenario: Scenario,
  server: DatabaseServer,
  options: PlayOptions = {},
): Promise<readonly Run[]> {
  const runs: Run[] = [];
  for (const branch of scenario.branches) {
    options.onBranchStart?.(branch);
    const run = await playBranch(scenario, branch, server, options);
    runs.push(run);
    options.onBranchEnd?.(run);
  }
  return runs;
}

/** The worst verdict of any branch. */
export function overallVerdict(runs: readonly Run[]): RunVerdict {
  const verdicts = runs.map(({ verdict }) => verdict);
  if (verdicts.includes('not-as-announced')) return 'not-as-announced';
  return verdicts.includes('inconclusive') ? 'inconclusive' : 'as-announced';
}
