import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { type Run, type RunOptions, runBranch } from '../engine/run.ts';
import { StepRefused } from '../engine/step-runner.ts';
import type { BranchSpec, Scenario } from '../scenario/scenario.ts';
import { StepEffects } from './step-effects.ts';
import { allowUnavoidableViolations } from './unavoidable-violations.ts';
import { findUnusedSettings } from './unused-settings.ts';

export interface BranchRunOptions extends RunOptions {
  /** Finds the settings that made no difference in each branch that fails. */
  readonly explainsSettings?: boolean;
  readonly onBranchStart?: (branch: BranchSpec) => void;
  readonly onBranchEnd?: (run: Run) => void;
  readonly onBranchRefused?: (branch: BranchSpec, refused: StepRefused) => void;
}

/** The PostgreSQL engine rejected a step in some branches. The inherited fields describe the first rejection. */
export class BranchesRefused extends StepRefused {
  /** One error per rejected step. Several branches may share a step. */
  readonly failures: readonly [StepRefused, ...StepRefused[]];
  /** The branches that ran to completion. */
  readonly runs: readonly Run[];

  constructor(failures: readonly [StepRefused, ...StepRefused[]], runs: readonly Run[]) {
    const [{ step, line, unsupported }] = failures;
    super(step, line, unsupported);
    this.failures = failures;
    this.runs = runs;
  }
}

/**
 * Runs every branch of a scenario, each in a fresh world. Other errors from {@link runBranch} propagate immediately.
 * @throws BranchesRefused after the last branch.
 */
export async function runAllBranches(
  scenario: Scenario,
  server: DatabaseServer,
  options: BranchRunOptions = {},
): Promise<readonly Run[]> {
  const runs: Run[] = [];
  const failures = new Map<string, StepRefused>();
  const effects = new StepEffects(scenario, server, options.variant);
  for (const branch of scenario.branches) {
    options.onBranchStart?.(branch);
    const uncorrected = await runBranch(scenario, branch, server, { ...options, withWarnings: true }).catch(
      (error: unknown) => {
        if (!(error instanceof StepRefused)) throw error;
        failures.set(`${error.step} ${error.line} ${error.message}`, error);
        options.onBranchRefused?.(branch, error);
      },
    );
    if (!uncorrected) continue;
    const result = await allowUnavoidableViolations(uncorrected, {
      scenario,
      branch,
      server,
      variant: options.variant,
    });
    const isExplained = options.explainsSettings && result.verdict === 'not-as-expected';
    const run = {
      ...result,
      warnings: await effects.confirm(branch, result),
      unusedSettings: isExplained ? await findUnusedSettings(scenario, result, server, options.variant) : [],
    };
    runs.push(run);
    options.onBranchEnd?.(run);
  }
  const [first, ...others] = failures.values();
  if (first) throw new BranchesRefused([first, ...others], runs);
  return runs;
}
