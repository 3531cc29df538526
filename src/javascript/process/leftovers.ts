import { recordName } from '../../common/model/record.ts';
import type { World } from '../../simulator/engine/world/world.ts';
import { isBaseline } from '../instance/disturbances.ts';
import type { Members } from '../kafka/members.ts';
import { checkOtherGroups } from '../kafka/missing-setup.ts';
import { kafkaProblems } from '../kafka/problems.ts';
import type { WorkLoop } from '../loops/work-loop.ts';
import { type Checkout, type Checkouts, describeLimitedLeak } from '../postgres/checkouts.ts';
import { getSocket } from '../postgres/pool.ts';
import type { ProgramSession } from '../postgres/session.ts';
import { problems } from '../problems/problems.ts';
import type { ModuleProcess } from './module-process.ts';
import { movesClock } from './timer-activity.ts';

/**
 * Checks a process that has been given all the time that it needs. A restart would hide these bugs.
 * @throws ModuleFailed
 */
export function checkFinished(process: ModuleProcess, world: World): void {
  const { name, current } = process;
  if (!current || process.isPaused || process.state === 'frozen' || current.instance.calls.length > 0) return;
  const { instance, work, waitingCalls } = current;
  const sessions = [...instance.sessions.values()];
  if (waitingCalls.size > 0) {
    const blocked = sessions.find(({ connection }) => connection?.blocked);
    const isAlone = world.unfinishedParticipants().every((other) => other === name);
    const hasTransaction = sessions.some((session) => session !== blocked && session.transaction !== 'none');
    if (blocked && isAlone && hasTransaction) throw problems.blockedByItself({ name, location: blocked.location });
    return;
  }
  const hasTimer = instance.timers.pending.some(({ origin }) => origin !== null);
  const isListening = sessions.some(({ isDedicated }) => isDedicated);
  // A poller may sleep inside its function.
  const maySleep = work.role === 'poller' && (hasTimer || isListening || work.hasOwnLoop);
  const leak = findLeak(process, work);
  checkCheckouts(process, instance.checkouts);
  // A loop that is still starting may hold its client on purpose.
  const mayKeepClient = work.isBusy && instance.timers.pending.some(movesClock);
  if (leak && !mayKeepClient) throw problems.leakedClient({ name, location: leak.location });
  const members = process.entryLoop?.broker.members;
  members?.checkSubscriptions();
  if (members) checkGroups(process, members, work);
  if (process.module.setupChecks === 'once' && isBaseline(instance)) process.module.setupChecks = 'off';
  // The invariants judge a consumer that retries, has paused or has stopped.
  const isLeftToInvariants = members && (hasTimer || !members.tested);
  if (work.isBusy && !maySleep && !isLeftToInvariants)
    throw problems.neverFinished({ name, location: instance.lastLocation });
  const open = sessions.find(({ transaction, connection }) => transaction !== 'none' && connection?.inTransaction);
  if (open && !mayKeepClient) throw problems.openTransaction({ name, location: open.location });
}

function checkCheckouts(process: ModuleProcess, checkouts: Checkouts): void {
  const { name, module, entryLoop } = process;
  for (const { checkout, isLimited } of checkouts.listLeaks(entryLoop?.firstPollTurn ?? null).toReversed()) {
    if (isLibraryLeak(process, checkout)) continue;
    if (!isLimited) throw problems.leakedClient({ name, location: checkout.location });
    module.warn(describeLimitedLeak(module.name, checkout.location));
  }
}

function checkGroups(process: ModuleProcess, { hasSubscribed, otherGroups }: Members, work: WorkLoop): void {
  const { name, group } = process;
  if (group && !hasSubscribed && !work.hasSeenError && isBaseline(work.instance))
    throw kafkaProblems.noConsumer({ name, location: null }, group.name, work.instance.log.lastLines);
  const seek = process.entryLoop?.broker.polls.uncommittedSeek;
  if (seek) throw kafkaProblems.ownOffsets({ name, location: seek.location });
  const failure = checkOtherGroups(process, [...otherGroups]);
  if (failure) throw failure;
}

/** A function has finished its unit of work, so it may hold no client of the pool that it was given. */
function findLeak(process: ModuleProcess, { context }: WorkLoop): { readonly location: string | null } | undefined {
  for (const [client, checkout] of context?.pool.checkedOut ?? []) {
    const session = getSocket(client).host as ProgramSession;
    // A standby keeps its client to try again.
    const isKept = session.isDedicated || session.lockRequest === 'try';
    if (!isLibraryLeak(process, { ...checkout, session }) && !isKept) return checkout;
  }
  return undefined;
}

/** Drizzle sends BEGIN before its `try`, and its users cannot change that. A pass lists it as an assumption. */
function isLibraryLeak({ module }: ModuleProcess, { session, isByLibrary }: Pick<Checkout, 'session' | 'isByLibrary'>) {
  const isTolerated = session.hasFailedBegin && isByLibrary;
  module.leaksAfterFailedBegin ||= isTolerated;
  return isTolerated;
}

/**
 * Call it when a recovery has run the timers. The missing work may still come, so it is not a violation.
 * @throws ModuleFailed
 */
export function checkGivenUp({ name, current, isLeftRunning }: ModuleProcess): void {
  const record = current?.work.uncommittedRecord;
  if (record && !isLeftRunning && current.instance.timers.pending.some(({ origin }) => origin !== null))
    throw problems.stillBuffered(name, recordName(record));
}
