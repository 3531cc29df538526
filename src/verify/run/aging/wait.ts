import type { State } from '../../model/state.ts';
import type { ExpectedState, StateMatch } from '../expected-state.ts';
import {
  detectDuplicatedWork,
  maxRecoveryTimeouts,
  type RecoveryWait,
  recoveryPollInterval,
  type UnconfirmedFinding,
} from '../recovery.ts';
import type { Aging } from './aging.ts';

/**
 * How many recovery timeouts a sweeper gets. Its timer is invisible until it fires, and job queues set it to as much as
 * two minutes.
 */
export const sweeperTimeouts = 2;

/**
 * Ages abandoned work and waits for the service to finish it. The restart comes later, so that it is not mistaken for
 * the fix.
 */
export async function ageAndWaitForRecovery(
  aging: Aging,
  expectedState: ExpectedState,
  before: State,
  recoveryWait: RecoveryWait,
): Promise<StateMatch | UnconfirmedFinding> {
  const { harness, baseline } = expectedState;
  const { journal, service } = harness;
  const sweeperDeadline = () => journal.observedTime + sweeperTimeouts * service.recoveryTimeout;
  const lastRestart = () =>
    journal.timeline.findLast((event) => event.kind === 'service' && event.what === 'restarted');
  let earliestDeadline = sweeperDeadline();
  let restart = lastRestart();
  let faultAt = aging.lastFaultAt();
  const quietLimit = Math.max(service.recoveryTimeout, expectedState.stallTimeout);
  const latestDeadline = earliestDeadline + maxRecoveryTimeouts * quietLimit;
  const timeLeft = () => {
    const lastEventAt = Math.max(aging.lastAgedAt, journal.observedTime - journal.idleFor);
    const extendedDeadline = Math.max(earliestDeadline, lastEventAt + quietLimit);
    return Math.min(extendedDeadline, latestDeadline) - journal.observedTime;
  };
  recoveryWait.onWaitStart(() => harness.now + timeLeft());
  for (; timeLeft() > 0; await harness.pause(recoveryPollInterval)) {
    // A kill during this wait resets the sweeper's timer, and an error may waste one of its runs.
    if (lastRestart() !== restart || aging.lastFaultAt() !== faultAt) {
      earliestDeadline = sweeperDeadline();
      restart = lastRestart();
      faultAt = aging.lastFaultAt();
    }
    await aging.advance();
    if ((await expectedState.match()) !== 'stalled') return expectedState.reach(baseline.quietTime);
    const isDone = !aging.hasWaitingWork && journal.idleFor >= expectedState.stallTimeout;
    const duplicatedWork = isDone ? await detectDuplicatedWork(expectedState, before) : null;
    if (duplicatedWork) return duplicatedWork;
  }
  return 'stalled';
}
