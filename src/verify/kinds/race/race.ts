import { notTested, tested } from '../../model/evidence.ts';
import { firstFaultPoint, type SideEffectFault } from '../../model/schedule.ts';
import { timing } from '../../model/timing.ts';
import { planBacklogs } from '../../plan/backlogs.ts';
import { isBusinessEffect } from '../../plan/fault-points.ts';
import { assignIds, optionalDraft } from '../../plan/planning.ts';
import type { InjectionContext } from '../../run/faults/injection.ts';
import { allowTwoPolls, holdSideEffect, isBlocked, trackSideEffects } from '../../run/faults/while-held.ts';
import type { KindDefinition } from '../definition.ts';
import { cannotApply, requireAvoidableFaults, requireWorkload } from '../requirements.ts';
import { HeldStatementInjection } from './held-statement.ts';
import { planOvertaking } from './overtaking.ts';
import { planRaces } from './plan.ts';

/** Holds one input's side effect or statement while the service works on another input. */
export const raceKind: KindDefinition<SideEffectFault> = {
  plan(planning) {
    const races = planRaces(planning);
    const overtakings = planOvertaking(races, planning).map(optionalDraft);
    return assignIds('race', [...planBacklogs(planning).race, ...races, ...overtakings]);
  },
  isLowPriority: ({ faults }) => faults.some((fault) => 'shape' in fault),
  inject(fault, context) {
    const work = (release: () => void) => overlapInputs(context, release);
    return fault.shape === undefined
      ? holdSideEffect(fault, context, work)
      : new HeldStatementInjection(context, { ...fault, shape: fault.shape }, work);
  },
  checkEvidence(run) {
    // An input that is sent out of order may be rejected, or cause different writes.
    const missingEvidence = requireWorkload(run) ?? requireAvoidableFaults(run);
    if (missingEvidence) return missingEvidence;
    if (run.observations.race === 'overlapped') return tested;
    return run.observations.race === 'serialized' ? cannotApply('serialized') : notTested({ name: 'no-overlap' });
  },
  // A heartbeat uses the connection of the offset commit, so it waits behind a held one. kafkajs reads no record until it
  // has the answer. So a consumer that does overlap its work seems not to, if a heartbeat is due just before the next input.
  countAttempts: (schedule, reason) =>
    reason === 'serialized' && firstFaultPoint(schedule)?.change.kind === 'offset-commit' ? 2 : 1,
  isLikelyToExposeBug: () => false,
};

async function overlapInputs(context: InjectionContext, release: () => void): Promise<void> {
  const { harness, limits, isSending, hasLag } = context;
  const { journal } = harness;
  const timelineLength = journal.timeline.length;
  const listSideEffects = trackSideEffects(context);
  const hasCommitted = () => !isSending() && listSideEffects().some(({ kind }) => kind === 'commit');
  const mayWork = () => isSending() || journal.idleFor < limits.stallTimeout;
  await harness.waitWhile(
    async () => !hasCommitted() && mayWork() && !(await isBlocked(context)),
    Math.min(limits.evidenceTimeout, timing.requestHold),
  );
  const wasBlocked = await isBlocked(context);
  await allowTwoPolls(context);
  const hasAnswered = !isSending() && journal.timeline.slice(timelineLength).some(({ kind }) => kind === 'response');
  const hasOverlapped = wasBlocked || hasCommitted() || (hasAnswered && !hasLag());
  release();
  if (hasOverlapped) journal.observations.race = 'overlapped';
  else journal.observations.race = (await continuesAfterRelease(context)) ? 'serialized' : 'timeout';
}

/** Whether the other input finishes within its usual time after the release, which shows that it was waiting. */
async function continuesAfterRelease(context: InjectionContext): Promise<boolean> {
  const { harness, limits, isSending, hasLag } = context;
  const listSideEffects = trackSideEffects(context);
  // The first side effect is the one that was held.
  const isWaiting = () => isSending() || (hasLag() && listSideEffects().filter(isBusinessEffect).length < 2);
  return (await harness.waitWhile(isWaiting, 2 * limits.processingTime)) === 'event';
}
