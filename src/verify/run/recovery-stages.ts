import { NotTested } from '../model/evidence.js';
import type { Finding } from '../model/result.js';
import type { State } from '../model/state.js';
import { Aging } from './aging/aging.js';
import { reviewAgedFinding } from './aging/review.js';
import { ageAndWaitForRecovery } from './aging/wait.js';
import type { Goal } from './goal.js';
import {
  buildFinding,
  detectDuplicatedWork,
  isFinding,
  type RecoveryResult,
  type RecoveryWait,
  restartAndWaitForRecovery,
  type UnconfirmedFinding,
  waitForRecovery,
} from './recovery.js';

interface RecoveryOptions {
  readonly waiting: RecoveryWait;
  readonly waitsBeforeRestart: boolean;
  hasFired(): boolean;
  /** When a fault last hit, on the `Clock`. */
  lastFaultAt(): number;
  /** Called if the state still differs after the restart. */
  onRecoveryWait(candidate: UnconfirmedFinding): void;
  /** Called with a difference that went away only after the restart. */
  onFixedByRestart(finding: Finding): void;
}

/**
 * Takes a stalled service through the stages of recovery: a wait in which its abandoned work is aged, a restart, and
 * another wait.
 * @throws NotTested if the result depends on a timer that we could not skip, or on the aging itself.
 */
export async function runRecoveryStages(goal: Goal, before: State, options: RecoveryOptions): Promise<RecoveryResult> {
  const { waiting, hasFired } = options;
  const duplicatedWork = hasFired() ? await detectDuplicatedWork(goal, before) : null;
  if (duplicatedWork) return duplicatedWork;

  const currentFinding = async () => buildFinding(goal, before, await goal.harness.state());
  const stalledFinding = await currentFinding();
  const aging = new Aging(goal, options.lastFaultAt);
  const advanceAging = async () => (hasFired() ? aging.advance() : undefined);
  const conclude = async (result: RecoveryResult) => {
    if (isFinding(result))
      return reviewAgedFinding(aging, goal, { before, stalled: stalledFinding, candidate: result });
    await aging.restore();
    return result;
  };

  await advanceAging();
  if (aging.hasWaitingWork || options.waitsBeforeRestart) {
    const result = aging.hasWaitingWork
      ? await ageAndWaitForRecovery(aging, goal, before, waiting)
      : await waitForRecovery(goal, waiting);
    if (result !== 'stalled') return conclude(result);
  }

  const findingBeforeRestart = hasFired() && (await goal.match()) === 'stalled' ? await currentFinding() : null;
  const problem = aging.findProblem();
  // Work that only waits for a known sweeper is not a suspected bug.
  const onRecoveryWait = problem ? () => {} : options.onRecoveryWait;
  const result = await restartAndWaitForRecovery(goal, before, waiting, { onRecoveryWait, onPoll: advanceAging });
  if (!isFinding(result) && findingBeforeRestart) {
    // The restart may only have made the sweeper run sooner.
    if (problem?.name === 'slow-sweeper') throw new NotTested(problem);
    options.onFixedByRestart(findingBeforeRestart);
  }
  return conclude(result);
}
