// The actions that a fault performs while it holds back a side effect.

import type { SideEffectFault } from '../../model/schedule.js';
import { toSideEffect } from '../../model/side-effect.js';
import { timing } from '../../model/timing.js';
import { isBackground } from '../../plan/fault-points.js';
import { addSecondInstance } from '../second-instance.js';
import type { InjectionContext } from './injection.js';

export async function runWhileHeld(
  { kind, site: { change } }: SideEffectFault,
  context: InjectionContext,
): Promise<void> {
  const { harness, baseline } = context;
  const release = () => {
    harness.journal.add({ kind: 'fault', change, fault: 'released' });
    harness.servers.endHolds('release');
  };
  const releaseSoon = () => harness.pause(timing.signal).then(release);
  if (kind === 'hold') {
    await awaitAcknowledgement(change.kind === 'commit', context);
    return harness.restart('killed');
  }
  if (kind === 'sigterm') return void (await Promise.all([harness.restart('terminated'), releaseSoon()]));
  if (kind === 'leave') return void (await Promise.all([harness.stopSecondInstance(), releaseSoon()]));
  if (kind === 'takeover') await takeOver(context);
  if (kind === 'delay') await awaitOtherInput(context);
  if (kind === 'join') await addSecondInstance(harness, baseline, context.stall, 'has-asked');
  release();
}

/**
 * Waits until the service commits the offset or confirms the slot position and, for a produce or a call, marks its row.
 * The service may do neither, so the wait has a timeout.
 */
async function awaitAcknowledgement(isCommit: boolean, { harness, baseline, stall }: InjectionContext): Promise<void> {
  const { journal } = harness;
  const since = journal.timeline.length;
  const hasMarked = () =>
    journal.timeline.slice(since).some((each) => {
      const change = toSideEffect(each);
      return change?.kind === 'commit' && !isBackground(change, baseline);
    });
  const mayMark = () => !isCommit && !hasMarked() && journal.idleFor < stall;
  await harness.waitWhile(() => journal.lags().length > 0 || mayMark(), timing.hold);
}

/**
 * Waits until the other input is handled or blocks on a lock of the held transaction. Then allows time for two relay
 * polls.
 */
async function awaitOtherInput({ harness, baseline, stall, isFeeding }: InjectionContext): Promise<void> {
  const { journal } = harness;
  const since = journal.timeline.length;
  const hasWorked = () => journal.timeline.slice(since).some(({ kind }) => kind === 'commit');
  const mayStillWork = async () => {
    if (journal.idleFor < stall) return isFeeding() || !hasWorked();
    // A pending request that is not blocked on a lock is just slow, so keep waiting.
    return isFeeding() && !(await harness.servers.database?.hasBlockedSession());
  };
  await harness.waitWhile(mayStillWork, stall + timing.tail);
  await harness.waitWhile(() => journal.idleFor < 2 * baseline.quietTime, 2 * baseline.quietTime + timing.tail);
}

/**
 * Freezes the first instance until the second handles the record or blocks on a lock. The first instance then commits
 * late.
 */
async function takeOver({ harness, baseline, stall }: InjectionContext): Promise<void> {
  const { journal } = harness;
  harness.freeze();
  await harness.startSecondInstance(true);
  // Startup, such as a migration, may block on a lock that the frozen instance holds.
  const mayStart = () => journal.idleFor < (journal.logins === 0 ? harness.service.startTimeout : 3 * stall);
  await harness.waitWhile(
    async () => (await harness.readinessProblem()) !== null && mayStart(),
    harness.service.startTimeout,
  );
  journal.markActive();
  // `Goal.reach` polls the tables meanwhile, which detects progress. The wait has a timeout, because the second
  // instance may stay busy while the first holds its lock.
  const quiet = 2 * baseline.quietTime;
  await harness.waitWhile(() => journal.idleFor < quiet, quiet + stall + timing.tail);
  harness.thaw();
}
