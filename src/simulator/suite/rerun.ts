import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { type Run, type RunOptions, runBranch } from '../engine/run.ts';
import { ScenarioFailed } from '../engine/scenario-failed.ts';
import { StepRefused } from '../engine/step-runner.ts';
import type { BranchSpec, Scenario } from '../scenario/scenario.ts';

/** Whether a branch can run again unnoticed. A user's code may print, or call something. */
export function canRerun({ processes }: Scenario): boolean {
  return !processes.some(({ module, externalHandler }) => module || externalHandler);
}

/** Runs a branch only to compare it with another run. Returns null if it cannot run. */
export async function rerun(
  scenario: Scenario,
  branch: BranchSpec,
  server: DatabaseServer,
  options: Pick<RunOptions, 'variant' | 'withWarnings'>,
): Promise<Run | null> {
  try {
    return await runBranch(scenario, branch, server, options);
  } catch (error) {
    if (error instanceof StepRefused || error instanceof ScenarioFailed) return null;
    throw error;
  }
}
