import { notTested, tested } from '../model/evidence.ts';
import { carriesInput, sharePartition } from '../model/inputs.ts';
import { type FaultPoint, isOverlapWorkload, type SideEffectFault } from '../model/schedule.ts';
import { isSameSideEffect, isSend, rowTexts } from '../model/side-effect.ts';
import { timing, watchTimes } from '../model/timing.ts';
import { planAtFurtherPaths, targetsOnePath } from '../plan/call-targets.ts';
import { isBackground, isBusinessEffect } from '../plan/fault-points.ts';
import { findHeldWork, holdingDraft } from '../plan/held-work.ts';
import {
  assignIds,
  mayHandleRecord,
  type PlanningContext,
  planAtSideEffects,
  type ScheduleDraft,
} from '../plan/planning.ts';
import type { InjectionContext } from '../run/faults/injection.ts';
import { holdSideEffect, trackSideEffects } from '../run/faults/while-held.ts';
import type { KindDefinition } from './definition.ts';
import { requireFaults, requireWorkload } from './requirements.ts';

/** Holds a side effect until the service acknowledges its input, and then kills the service. */
export const holdKind: KindDefinition<SideEffectFault> = {
  // Without a later input, nothing can overtake the held one and acknowledge it.
  needsLaterInput: true,
  plan: (planning) =>
    assignIds('hold', [
      ...planAtSideEffects(planning, 'hold', mayHandleRecord),
      ...planAtSideEffects(planning, 'hold', ({ faultPoint }) => isSend(faultPoint.change)),
      ...planWithLaterInputs(planning),
      ...planAtFurtherPaths(planning, 'hold'),
    ]),
  isLowPriority: targetsOnePath,
  inject(fault, context) {
    const isUncommitted = trackOffset(fault.faultPoint, context);
    const killWhenAcknowledged = async () => {
      await awaitAcknowledgement(fault.faultPoint, context, isUncommitted);
      recordLongSession(context);
      await context.harness.instances.restart('killed');
    };
    return holdSideEffect(fault, context, killWhenAcknowledged, (texts) =>
      isForOtherInput(texts, fault.faultPoint, context),
    );
  },
  checkEvidence(run) {
    const { hold, longSession } = run.observations;
    const missingEvidence = requireFaults(run) ?? requireWorkload(run);
    if (missingEvidence) return missingEvidence;
    if (!hold) return notTested({ name: 'not-fired' });
    if (longSession) return { kind: 'tested', warning: { name: 'long-session', ...longSession } };
    // A correct service never acknowledges, so no wait could prove more.
    return hold.end === 'acknowledged'
      ? tested
      : { kind: 'tested', bound: { name: 'hold', milliseconds: hold.milliseconds } };
  },
  isLikelyToExposeBug: () => false,
  estimateWait: () => timing.hold,
};

/** A later input can overtake the held one within a batch, which takes a backlog, or in a batch of its own. */
function planWithLaterInputs(planning: PlanningContext): ScheduleDraft<SideEffectFault>[] {
  return findHeldWork(planning).flatMap((work) => {
    const { faultPoint, workload, isFirstOfRecord } = work;
    // Holding an input between its transactions could give a correct state that no control run has.
    if (!isFirstOfRecord) return workload.interleaves ? [] : holdingDraft(work, 'hold', 'backlog');
    const hasSuccessor = workload.inputs
      .slice(1)
      .some((input) => sharePartition(planning.service, faultPoint.input, input));
    return hasSuccessor ? (['backlog', 'spaced'] as const).map((way) => holdingDraft(work, 'hold', way)) : [];
  });
}

/** The restart removes dead group members at once, which would hide how long a real broker waits for them. */
function recordLongSession({ harness: { journal, service } }: InjectionContext): void {
  for (const { group } of journal.kafka.lags()) {
    const milliseconds = journal.kafka.sessionTimeouts.get(group) ?? 0;
    if (milliseconds > Math.max(timing.longSession, service.recoveryTimeout))
      journal.observations.longSession = { group, milliseconds };
  }
}

/** Concurrent workers finish in any order, so only the data shows which input a side effect belongs to. */
function isForOtherInput(
  texts: readonly (string | null)[],
  faultPoint: FaultPoint,
  { workload, harness }: InjectionContext,
): boolean {
  const isAboutInput = (input: number) => carriesInput(texts, harness.service, input);
  return (
    isOverlapWorkload(workload) &&
    workload.way === 'backlog' &&
    !isAboutInput(faultPoint.input) &&
    workload.inputs.some(isAboutInput)
  );
}

/** Call this before the input is sent. The returned function tells whether a restart would still redeliver it. */
function trackOffset(faultPoint: FaultPoint, { harness, workload }: InjectionContext): () => boolean {
  const { journal, service, client } = harness;
  const input = service.input[faultPoint.input];
  if (!isOverlapWorkload(workload) || input?.kind !== 'send') return () => journal.lags().length > 0;
  const partition = client.partitionOf(input);
  const getLogEnd = () => journal.kafka.recordsIn(input.topic)[partition] ?? 0;
  const offset = getLogEnd();
  return () =>
    journal.lags().some((lag) => {
      if (lag.isSlot) return true;
      const committedOffset = getLogEnd() - lag.records;
      return lag.topic === input.topic && lag.partition === partition && committedOffset <= offset;
    });
}

/**
 * Whether the service has stored nothing about the record yet, so that committing its offset already gives the work up.
 * A longer wait would let the client time out and retry, which hides that.
 */
function isProtectedOnlyByOffset({ input, change }: FaultPoint, { harness, baseline }: InjectionContext): boolean {
  const effects = baseline.runs[0].checkpoints[input + 1]?.sideEffects.map(({ effect }) => effect) ?? [];
  const firstWork = effects.find((effect) => isBusinessEffect(effect) && !isBackground(effect, baseline));
  const commitsOffset = effects.some(({ kind }) => kind === 'offset-commit');
  return harness.service.input[input]?.kind === 'send' && commitsOffset && isSameSideEffect(firstWork ?? null, change);
}

/** Waits until the service commits the offset or confirms the slot position and, for a produce or a call, marks its row. */
async function awaitAcknowledgement(
  faultPoint: FaultPoint,
  context: InjectionContext,
  isUncommitted: () => boolean,
): Promise<void> {
  const { harness, limits, workload } = context;
  const { journal, service } = harness;
  const startedAt = harness.now;
  const timelineLength = journal.timeline.length;
  const listSideEffects = trackSideEffects(context);
  const markTimeout = Math.max(limits.stallTimeout, watchTimes(service).schedule);
  const listWrittenValues = () =>
    journal.timeline.slice(timelineLength).flatMap((event) => (event.kind === 'commit' ? rowTexts(event.rows) : []));
  const isMarked = () =>
    isOverlapWorkload(workload)
      ? carriesInput(listWrittenValues(), service, faultPoint.input)
      : listSideEffects().some(({ kind }) => kind === 'commit');
  const awaitsMark = isSend(faultPoint.change) && !isProtectedOnlyByOffset(faultPoint, context);
  const isUnmarked = () => awaitsMark && !isMarked();
  const mayAcknowledge = () => isUncommitted() || (isUnmarked() && journal.idleFor < markTimeout);
  const waitResult = await harness.waitWhile(mayAcknowledge, Math.max(timing.hold, markTimeout));
  journal.observations.hold = {
    end: waitResult === 'timeout' || isUnmarked() ? 'timeout' : 'acknowledged',
    milliseconds: harness.now - startedAt,
  };
}
