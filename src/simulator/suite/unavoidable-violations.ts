import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { canBuiltInRun } from '../engine/external-handler/built-in-reference.ts';
import { type Run, runBranch, runVerdict } from '../engine/run.ts';
import { StepRefused } from '../engine/step-runner.ts';
import { listExternalHandlers, withBuiltInHandlers } from '../scenario/external-handlers.ts';
import { isSolvedByHandler } from '../scenario/handler-challenge.ts';
import type { BranchSpec, Scenario } from '../scenario/scenario.ts';

interface RunContext {
  readonly scenario: Scenario;
  readonly branch: BranchSpec;
  readonly server: DatabaseServer;
  readonly variant: string | undefined;
}

/**
 * Corrects the verdict of an external handler's run: a violation is expected if the correct built-in variant has it
 * too, in the same steps. For example, no consumer can prevent retention from deleting a record.
 */
export async function allowUnavoidableViolations(
  run: Run,
  { scenario, branch, server, variant }: RunContext,
): Promise<Run> {
  const isAsExpected = run.verdict === 'as-expected';
  if (isAsExpected || listExternalHandlers(scenario).size === 0 || isStopped(run)) return run;
  if (!canBuiltInRun(run.invariants) || isSolvedByHandler(scenario)) return run;
  const reference = await runBuiltIn({ scenario, branch, server, variant });
  if (!reference || isStopped(reference)) return run;
  const invariants = run.invariants.map((invariant) => {
    const { name, verdict } = invariant;
    const isViolatedByReference = reference.invariants.some(
      (checked) => checked.name === name && checked.verdict === 'violated',
    );
    return verdict === 'violated' && isViolatedByReference ? { ...invariant, expectsViolation: true } : invariant;
  });
  return { ...run, invariants, verdict: runVerdict(run.trace, invariants) };
}

/** Runs the branch with the built-in programs. Returns null if the database engine rejects it. */
async function runBuiltIn({ scenario, branch, server, variant }: RunContext): Promise<Run | null> {
  try {
    return await runBranch(withBuiltInHandlers(scenario), branch, server, { variant });
  } catch (error) {
    if (error instanceof StepRefused) return null;
    throw error;
  }
}

function isStopped({ trace }: Run): boolean {
  return trace.some(({ kind }) => kind === 'run-stopped');
}
