// What happens while a fault holds a change.

import { changeOf } from '../../change.js';
import { isBackground } from '../../plan/sites.js';
import type { ChangeFault } from '../../schedule.js';
import { timing } from '../../timing.js';
import { addSecondCopy } from '../second-copy.js';
import type { Stage } from './injection.js';

export async function whileHeld({ kind, site: { change } }: ChangeFault, stage: Stage): Promise<void> {
  const { harness, reference } = stage;
  const release = () => {
    harness.journal.add({ kind: 'fault', change, fault: 'released' });
    harness.servers.endHolds('release');
  };
  const releaseSoon = () => harness.pause(timing.signal).then(release);
  if (kind === 'hold') {
    await awaitAcknowledgement(change.kind === 'commit', stage);
    return harness.restart('killed');
  }
  if (kind === 'sigterm') return void (await Promise.all([harness.restart('terminated'), releaseSoon()]));
  if (kind === 'leave') return void (await Promise.all([harness.stopSecondCopy(), releaseSoon()]));
  if (kind === 'takeover') await takeOver(stage);
  if (kind === 'delay') await awaitOthers(stage);
  if (kind === 'join') await addSecondCopy(harness, reference, stage.stall, 'has-asked');
  release();
}

/**
 * Waits until the service commits the offset or confirms the position and, for a produce or a call, marks its row. It
 * may do neither, so the wait has a limit.
 */
async function awaitAcknowledgement(isCommit: boolean, { harness, reference, stall }: Stage): Promise<void> {
  const { journal } = harness;
  const since = journal.happenings.length;
  const hasMarked = () =>
    journal.happenings.slice(since).some((each) => {
      const change = changeOf(each);
      return change?.kind === 'commit' && !isBackground(change, reference);
    });
  const mayMark = () => !isCommit && !hasMarked() && journal.idleFor < stall;
  await harness.waitWhile(() => journal.lags().length > 0 || mayMark(), timing.hold);
}

/** Waits until the other input is handled, or blocks on a lock of the held one. Then a relay gets time for two polls. */
async function awaitOthers({ harness, reference, stall, isFeeding }: Stage): Promise<void> {
  const { journal } = harness;
  const since = journal.happenings.length;
  const hasWorked = () => journal.happenings.slice(since).some(({ kind }) => kind === 'commit');
  const mayStillWork = async () => {
    if (journal.idleFor < stall) return isFeeding() || !hasWorked();
    // A request that is open and not blocked is only slow.
    return isFeeding() && !(await harness.servers.database?.hasBlockedSession());
  };
  await harness.waitWhile(mayStillWork, stall + timing.tail);
  await harness.waitWhile(() => journal.idleFor < 2 * reference.quietTime, 2 * reference.quietTime + timing.tail);
}

/**
 * Freezes the first copy until the second has handled the record or blocks on its lock. The first copy then commits
 * late.
 */
async function takeOver({ harness, reference, stall }: Stage): Promise<void> {
  const { journal } = harness;
  harness.freeze();
  await harness.startSecondCopy(true);
  // A start may wait for a lock of the frozen copy, as a migration does.
  const mayStart = () => journal.idleFor < (journal.logins === 0 ? harness.service.startTimeout : 3 * stall);
  await harness.waitWhile(async () => (await harness.notReady()) !== null && mayStart(), harness.service.startTimeout);
  journal.active();
  // The goal reads the tables meanwhile, which detects progress. The wait has a limit, because the second copy may stay
  // busy while the first holds its lock.
  const quiet = 2 * reference.quietTime;
  await harness.waitWhile(() => journal.idleFor < quiet, quiet + stall + timing.tail);
  harness.thaw();
}
