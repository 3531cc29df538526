// The clock stands still in a schedule, so work that starts later runs only in the recovery, without faults or races. Once
// a search has passed, the schedules that leave such work continue: the clock moves to the time at which their own
// recovery did it. The other schedules stay as they are.

import { limits } from '../../common/base/limits.ts';
import { clockName, type Move } from '../free-run/move.ts';
import { notGuaranteedBy, type RunSetup } from '../free-run/setup.ts';
import type { RecoveryRound, WorkLog } from '../free-run/work-log.ts';
import { listFaultFreeStates, postOrder, type State } from './state-graph.ts';

export class LateWorkPlanner {
  readonly setup: RunSetup;
  readonly work: WorkLog;
  /** The work that the clock was already moved for. The schedules may still miss it, if it needs the final restart. */
  readonly #attempted = new Set<string>();
  #roundCount = 0;

  constructor(setup: RunSetup, work: WorkLog) {
    this.setup = setup;
    this.work = work;
  }

  /** Returns the next move for each end state that continues. Call it when the search has no schedule left. */
  plan<S extends State>(root: S): Map<S, Move> {
    const moves = new Map<S, Move>();
    const ends = (postOrder(root) as S[]).filter(({ violated, edges }) => violated && !edges?.length);
    const exempt: readonly string[] = notGuaranteedBy(this.setup);
    const hasFailed = ends.some(({ violated }) => violated?.some((name) => !exempt.includes(name)));
    if (hasFailed || this.#roundCount >= limits.explore.lateAdvances) return moves;
    const waitingEnds = findAlwaysWaitingEnds(root);
    const isUnreached = (work: string) => !this.work.inSchedules.has(work) && !this.#attempted.has(work);
    const hasUnreachedWork = ({ milliseconds, newWork }: RecoveryRound) =>
      milliseconds > 0 && newWork.some(isUnreached);
    const targets: RecoveryRound[] = [];
    for (const end of ends) {
      const { recovery = [] } = end;
      if (!waitingEnds.has(end) && !recovery.some(hasUnreachedWork)) continue;
      const [round] = recovery;
      if (!round) continue;
      targets.push(round);
      // Work that the drain did at once needs only another attempt.
      const milliseconds = Math.max(round.milliseconds, limits.recovery.firstStepMilliseconds);
      moves.set(end, { actor: clockName, action: 'late-advance', fault: null, milliseconds });
    }
    for (const work of targets.flatMap(({ newWork }) => newWork)) this.#attempted.add(work);
    if (moves.size > 0) this.#roundCount++;
    return moves;
  }
}

/**
 * Keeps the rounds with work. Jumping over one could make that work miss a deadline that it meets in the recovery. A job
 * that runs in every round from some point on, such as a heartbeat, would keep the clock from getting anywhere.
 */
export function selectStops(rounds: readonly RecoveryRound[]): RecoveryRound[] {
  const isPeriodic = (change: string, index: number) =>
    rounds.length > 2 &&
    rounds.slice(Math.min(index, rounds.length - 2)).every(({ changes }) => changes.includes(change));
  return rounds.filter(
    ({ milliseconds, newWork, changes, finishesWork }, index) =>
      finishesWork || (milliseconds > 0 && newWork.length > 0) || changes.some((change) => !isPeriodic(change, index)),
  );
}

/**
 * Returns the fault-free end states if each of them leaves work for later. That work can use the same lines as work that
 * the schedules did, as a second job does.
 */
function findAlwaysWaitingEnds(root: State): ReadonlySet<State> {
  const ends = [...listFaultFreeStates(root)].filter(({ violated, edges }) => violated && !edges?.length);
  const alwaysWaits = ends.every(({ recovery }) => recovery?.some(({ finishesWork }) => finishesWork));
  return new Set(alwaysWaits ? ends : []);
}
