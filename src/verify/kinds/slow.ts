import type { Baseline } from '../baseline/baseline.ts';
import { notTested } from '../model/evidence.ts';
import { isOverlapWorkload, type SideEffect, type SideEffectFault } from '../model/schedule.ts';
import { isSend, sideEffectKey } from '../model/side-effect.ts';
import { timing, watchTimes } from '../model/timing.ts';
import { transactionFootprints } from '../plan/footprint.ts';
import { findHeldWork, holdingDraft } from '../plan/held-work.ts';
import { assignIds } from '../plan/planning.ts';
import type { InjectionContext } from '../run/faults/injection.ts';
import { holdSideEffect, trackSideEffects } from '../run/faults/while-held.ts';
import type { KindDefinition } from './definition.ts';
import { requireFaults, requireWorkload } from './requirements.ts';

/** Stalls one write or call while the remaining inputs arrive one by one, and then lets it succeed. */
export const slowKind: KindDefinition<SideEffectFault> = {
  plan: (planning) =>
    assignIds(
      'slow',
      findHeldWork(planning).map((work) => holdingDraft(work, 'stall', 'spaced')),
    ),
  inject: (fault, context) =>
    holdSideEffect(fault, context, (release) => stall(fault.faultPoint.change, context, release)),
  checkEvidence(run) {
    const missingEvidence = requireFaults(run) ?? requireWorkload(run);
    if (missingEvidence) return missingEvidence;
    if (!run.observations.stall) return notTested({ name: 'not-fired' });
    const { milliseconds, hasBlockedOthers } = run.observations.stall;
    return hasBlockedOthers
      ? { kind: 'tested', warning: { name: 'head-of-line', milliseconds } }
      : { kind: 'tested', bound: { name: 'hold', milliseconds } };
  },
  estimateWait: () => timing.inputGap + timing.stall,
  isLikelyToExposeBug: () => false,
  mayDropRecords: true,
};

async function stall(heldEffect: SideEffect, context: InjectionContext, release: () => void): Promise<void> {
  const { harness, limits } = context;
  const { journal, servers, service } = harness;
  const startedAt = harness.now;
  const listSideEffects = trackSideEffects(context);
  const hasLockWait = async () => (await servers.database?.hasBlockedSession()) ?? false;
  await harness.waitWhile(context.isSending, Number.POSITIVE_INFINITY);
  const hasBlockedRequest = journal.observations.backlog !== 'built';
  const duration = Math.max(timing.stall, watchTimes(service).schedule);
  if (!hasBlockedRequest) await harness.waitFor(duration);
  // A sequential worker waits for no lock. One that retries a stalled commit waits for its own, so only sends count.
  const mayBlockOthers =
    isSend(heldEffect) &&
    listSideEffects().every((effect) => sideEffectKey(effect) !== sideEffectKey(heldEffect)) &&
    hasUnrelatedInput(heldEffect, context) &&
    (await hasLockWait());
  const milliseconds = harness.now - startedAt;
  release();
  // A standby also waits for a lock, but keeps waiting after the release.
  const hasBlockedOthers = mayBlockOthers && (await harness.waitWhile(hasLockWait, limits.stallTimeout)) === 'event';
  journal.observations.stall = { milliseconds, hasBlockedOthers };
}

/** Whether a later input has the same side effect, but shares no row or key with the stalled one. */
function hasUnrelatedInput(heldEffect: SideEffect, { baseline, workload }: InjectionContext): boolean {
  const [firstInput = 0, ...laterInputs] = isOverlapWorkload(workload) ? workload.inputs : [];
  const stalledEntities = listEntities(baseline, firstInput);
  const hasSideEffect = (input: number) =>
    baseline.runs[0].checkpoints[input + 1]?.sideEffects.some(
      ({ effect }) => sideEffectKey(effect) === sideEffectKey(heldEffect),
    );
  return laterInputs.some(
    (input) =>
      hasSideEffect(input) && !listEntities(baseline, input).some((entity) => stalledEntities.includes(entity)),
  );
}

/** Returns the business rows that the input writes, and the keys of its record and its events. */
function listEntities(baseline: Baseline, index: number): string[] {
  const input = baseline.resources.service.input[index];
  const [before, after] = baseline.runs[0].checkpoints.slice(index);
  const events = after?.state.records.slice(before?.state.records.length) ?? [];
  return [
    ...transactionFootprints(baseline, index).flatMap(({ rows }) => rows),
    ...[...events, ...(input?.kind === 'send' ? [input] : [])].flatMap(({ key }) => key ?? []),
  ];
}
