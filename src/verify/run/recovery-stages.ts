import type { Question } from '../compare/difference.ts';
import { leftoverQuestions } from '../compare/roles/leftovers.ts';
import { NotTested } from '../model/evidence.ts';
import type { Finding } from '../model/result.ts';
import type { State } from '../model/state.ts';
import { Aging } from './aging/aging.ts';
import { reviewAgedFinding } from './aging/review.ts';
import { ageAndWaitForRecovery } from './aging/wait.ts';
import type { ExpectedState } from './expected-state.ts';
import {
  buildFinding,
  detectDuplicatedWork,
  isFinding,
  type RecoveryResult,
  type RecoveryWait,
  restartAndWaitForRecovery,
  type UnconfirmedFinding,
  waitForRecovery,
} from './recovery.ts';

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
  onLeftovers?(questions: readonly Question[]): void;
}

/**
 * Takes a stalled service through the stages of recovery: a wait in which its abandoned work is aged, a restart, and
 * another wait.
 * @throws NotTested if the result depends on a timer that we could not skip, or on the aging itself.
 */
export async function runRecoveryStages(
  expectedState: ExpectedState,
  before: State,
  options: RecoveryOptions,
): Promise<RecoveryResult> {
  const { waiting, hasFired } = options;
  const duplicatedWork = hasFired() ? await detectDuplicatedWork(expectedState, before) : null;
  if (duplicatedWork) return duplicatedWork;

  const currentFinding = async () => buildFinding(expectedState, before, await expectedState.harness.state());
  const stalledFinding = await currentFinding();
  const aging = new Aging(expectedState, options.lastFaultAt);
  const advanceAging = async () => (hasFired() ? aging.advance() : undefined);
  const conclude = async (result: RecoveryResult) => {
    if (isFinding(result))
      return reviewAgedFinding(aging, expectedState, { before, stalled: stalledFinding, candidate: result });
    await aging.restore();
    return result;
  };

  await advanceAging();
  if (aging.hasWaitingWork || options.waitsBeforeRestart) {
    const result = aging.hasWaitingWork
      ? await ageAndWaitForRecovery(aging, expectedState, before, waiting)
      : await waitForRecovery(expectedState, waiting);
    if (result !== 'stalled') return conclude(result);
  }

  const findingBeforeRestart =
    hasFired() && (await expectedState.match()) === 'stalled' ? await currentFinding() : null;
  const problem = aging.findProblem();
  // Work that only waits for a known sweeper is not a suspected bug.
  const onRecoveryWait = (candidate: UnconfirmedFinding) => {
    if (!problem && findLeftovers(expectedState, candidate.state).length === 0) options.onRecoveryWait(candidate);
  };
  const wasWorkDone = findLeftovers(expectedState, await expectedState.harness.state()).length > 0;
  const result = await restartAndWaitForRecovery(expectedState, before, waiting, {
    onRecoveryWait,
    onPoll: advanceAging,
  });
  if (!isFinding(result) && findingBeforeRestart) {
    // The restart may only have made the sweeper run sooner.
    if (problem?.name === 'slow-sweeper') throw new NotTested(problem);
    options.onFixedByRestart(findingBeforeRestart);
  }
  const conclusion = await conclude(result);
  if (!isFinding(conclusion) || conclusion.finding.diagnosis.name === 'stuck' || !hasFired()) return conclusion;
  const questions = findLeftovers(expectedState, conclusion.state);
  if (questions.length === 0) return conclusion;
  // The run goes on, because a leftover row such as a lock may still block a later input.
  const { journal } = expectedState.harness;
  for (const { sink, item } of questions.flatMap(({ differences }) => differences))
    journal.leftovers.push({ table: sink.name, row: item.map(([, value]) => value) });
  journal.version++;
  if ((await expectedState.match()) !== 'handled') return conclusion;
  if (findingBeforeRestart && !wasWorkDone) options.onFixedByRestart(findingBeforeRestart);
  options.onLeftovers?.(questions);
  return 'handled';
}

const findLeftovers = (expectedState: ExpectedState, state: State): Question[] =>
  leftoverQuestions(expectedState.baseline.checker.roles, expectedState.compare(state), state);
