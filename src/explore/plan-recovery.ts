import { limits } from '../common/base/limits.ts';
import { ModuleFailed } from '../common/model/program-module.ts';
import type { DatabaseServer } from '../servers/postgres/database.ts';
import { mayRecover } from '../simulator/engine/recovery.ts';
import { runBranch } from '../simulator/engine/run.ts';
import { ScenarioFailed } from '../simulator/engine/scenario-failed.ts';
import { StepRefused } from '../simulator/engine/step-runner.ts';
import type { BaseScenario } from '../simulator/scenario/generate/scenario-yaml.ts';
import type { BranchSpec } from '../simulator/scenario/scenario.ts';
import { eventsOf } from '../simulator/trace/steps.ts';
import { selectedBranch } from './free-run/setup.ts';
import { createTimeCheck, type LimitOptions, RunOverdue } from './search/search-limits.ts';

/** Decides how long the work that is missing at the end of a schedule may take, and which queries wait for it. */
export async function planRecovery(
  base: BaseScenario,
  server: DatabaseServer,
  { isOverdue }: LimitOptions = {},
): Promise<BaseScenario> {
  const branch = selectedBranch(base);
  const scriptedMilliseconds = branch.steps.reduce(
    (sum, step) => sum + (step.action === 'advance' ? step.milliseconds : 0),
    0,
  );
  if (scriptedMilliseconds === 0 && !mayRecover(base.scenario, branch)) return base;
  // A schedule may use up its `advance` steps before the lease that they are meant to outlast begins.
  const milliseconds = Math.max(branch.recoveryMilliseconds ?? limits.recovery.milliseconds, scriptedMilliseconds);
  const eventually = await findWaitingQueries(base, branch, server, createTimeCheck(isOverdue));
  return { ...base, recovery: { milliseconds, eventually } };
}

/** Names the custom invariants without `when` that the fault-free script violates at some point and satisfies at the end. */
async function findWaitingQueries(
  base: BaseScenario,
  branch: BranchSpec,
  server: DatabaseServer,
  checkTime: () => void,
): Promise<string[]> {
  const undeclared = branch.customInvariants.filter(({ when }) => !when);
  if (undeclared.length === 0) return [];
  const { byVariant: _byVariant, recoveryMilliseconds: _recovery, ...script } = branch;
  const observedBranch: BranchSpec = {
    ...script,
    invariants: ['drained'],
    customInvariants: undeclared.map((invariant) => ({ ...invariant, when: 'always' })),
    steps: branch.steps.map((step) => ({ ...step, faults: [] })),
  };
  try {
    const { trace } = await runBranch(base.scenario, observedBranch, server, {
      variant: base.variant ?? undefined,
      onEvent: checkTime,
    });
    return undeclared.flatMap(({ name }) => {
      const results = eventsOf(trace, 'query-answered').filter(({ invariant }) => invariant === name);
      return results.some(({ rows }) => rows.length > 0) && results.at(-1)?.rows.length === 0 ? name : [];
    });
  } catch (error) {
    // A query that works at the end may fail earlier. The search reports any other error itself.
    if ([ScenarioFailed, StepRefused, RunOverdue, ModuleFailed].some((type) => error instanceof type)) return [];
    throw error;
  }
}
