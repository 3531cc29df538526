import type { State } from '../../model/state.js';
import type { Goal, GoalResult } from '../goal.js';
import {
  detectDuplicatedWork,
  maxRecoveryTimeouts,
  type RecoveryWait,
  recoveryPoll,
  type UnconfirmedFinding,
} from '../recovery.js';
import type { Aging } from './aging.js';

/**
 * How many recovery timeouts a sweeper gets. Its timer is invisible until it fires, and job queues set it to as much as
 * two minutes.
 */
export const sweeperTimeouts = 2;

/** Ages abandoned work and waits for the service to finish it. A restart comes later, or it would get the credit. */
export async function ageAndWaitForRecovery(
  aging: Aging,
  goal: Goal,
  before: State,
  waiting: RecoveryWait,
): Promise<GoalResult | UnconfirmedFinding> {
  const { harness, baseline } = goal;
  const { journal, service } = harness;
  const sweeperDeadline = () => journal.observedTime + sweeperTimeouts * service.recoveryTimeout;
  const lastRestart = () =>
    journal.timeline.findLast((event) => event.kind === 'service' && event.what === 'restarted');
  let earliest = sweeperDeadline();
  let restart = lastRestart();
  let faultAt = aging.lastFaultAt();
  const quietLimit = Math.max(service.recoveryTimeout, goal.stallTimeout);
  const latest = earliest + maxRecoveryTimeouts * quietLimit;
  const timeLeft = () => {
    const lastEventAt = Math.max(aging.lastAgedAt, journal.observedTime - journal.idleFor);
    return Math.min(Math.max(earliest, lastEventAt + quietLimit), latest) - journal.observedTime;
  };
  waiting.onWaitStart(() => harness.now + timeLeft());
  for (; timeLeft() > 0; await harness.pause(recoveryPoll)) {
    // A kill during this wait resets the sweeper's timer, and an error may waste one of its runs.
    if (lastRestart() !== restart || aging.lastFaultAt() !== faultAt) {
      earliest = sweeperDeadline();
      restart = lastRestart();
      faultAt = aging.lastFaultAt();
    }
    await aging.advance();
    if ((await goal.match()) !== 'stalled') return goal.reach(baseline.quietTime);
    const isDone = !aging.hasWaitingWork && journal.idleFor >= goal.stallTimeout;
    const duplicated = isDone ? await detectDuplicatedWork(goal, before) : null;
    if (duplicated) return duplicated;
  }
  return 'stalled';
}
