import { LimitExceeded } from '../../servers/postgres/database.ts';
import type { StepAnswer } from '../invariants/violations/checked-run.ts';
import type { CustomInvariantSpec } from '../scenario/setup.ts';
import { queryInvariant } from './expectations/custom-invariants.ts';
import { ExpectationChecker } from './expectations/expectation-checker.ts';
import { Recorder } from './recorder.ts';
import { ScenarioFailed } from './scenario-failed.ts';
import { StepRunner } from './step-runner.ts';
import { World, type WorldOptions } from './world/world.ts';

/**
 * Reruns a branch and executes the invariant queries after each step that may change their results. The main run omits
 * these queries, because a query can affect a run, for example through `random()` or a limit.
 */
export async function queryAfterEachStep(
  options: Omit<WorldOptions, 'recorder'>,
  invariants: readonly CustomInvariantSpec[],
): Promise<StepAnswer[]> {
  const answers: StepAnswer[] = [];
  let hasChanged = true;
  const recorder = new Recorder({}, ({ kind }) => {
    hasChanged ||= kind === 'rows-committed' || kind === 'clock-advanced';
  });
  const world = await World.create({ ...options, recorder });
  const query = async (step: number) => {
    if (!hasChanged || world.unfinishedParticipants().length > 0) return;
    hasChanged = false;
    for (const invariant of invariants) {
      const answer = await queryInvariant(invariant, world.database(invariant.database));
      if (answer) answers.push({ ...answer, step });
    }
  };
  const runner = new StepRunner(world, new ExpectationChecker(recorder));
  try {
    await query(0);
    for (const [index, step] of options.branch.steps.entries()) {
      await runner.run(step);
      await query(index + 1);
    }
    return answers;
  } catch (error) {
    // A query that works at the end may fail earlier, for example by a division by zero.
    if (error instanceof ScenarioFailed || error instanceof LimitExceeded) return [];
    throw error;
  } finally {
    await world.close();
  }
}
