import { notTested, tested } from '../model/evidence.ts';
import type { SideEffectFault } from '../model/schedule.ts';
import { sideEffectKey } from '../model/side-effect.ts';
import { isDeferred } from '../plan/deferred-work.ts';
import type { ObservedFaultPoint } from '../plan/fault-points.ts';
import {
  assignIds,
  mayHandleRecord,
  optionalDraft,
  type PlanningContext,
  planAtSideEffects,
  type ScheduleDraft,
} from '../plan/planning.ts';
import type { InjectionContext } from '../run/faults/injection.ts';
import { allowTwoPolls, holdSideEffect, isBlocked, trackSideEffects } from '../run/faults/while-held.ts';
import { awaitSecondInstance } from '../run/second-instance.ts';
import { instancesSharePort } from '../service-file/fixed-ports.ts';
import type { KindDefinition } from './definition.ts';
import { requireFaults, requireSecondInstance } from './requirements.ts';

/** Freezes the service at a commit until a second instance takes over the work. The first then commits late. */
export const twoCopiesKind: KindDefinition<SideEffectFault> = {
  plan: (planning) => assignIds('two-copies', planning.allowsSecondInstance ? planTakeovers(planning) : []),
  inject: (fault, context) =>
    holdSideEffect(fault, context, async (release) => {
      context.harness.instances.freeze();
      await takeOver(context);
      context.harness.instances.thaw();
      release();
    }),
  checkEvidence(run) {
    const { takeover } = run.observations;
    if (takeover?.end === 'taken-over') return tested;
    // The second instance may correctly wait forever for the first one's claim.
    if (takeover) return { kind: 'tested', bound: { name: 'hold', milliseconds: takeover.milliseconds } };
    return requireFaults(run) ?? requireSecondInstance(run) ?? notTested({ name: 'no-second-instance' });
  },
  isLikelyToExposeBug: () => false,
  checkService: (service) => (instancesSharePort(service) ? { kind: 'impossible', why: 'fixed-port' } : null),
};

/** Targets the commits that handle a record, and then the other commits of deferred work. */
function planTakeovers(planning: PlanningContext): ScheduleDraft<SideEffectFault>[] {
  const { faultPoints, deferredWork } = planning;
  const handlerKeys = faultPoints.selected
    .filter(mayHandleRecord)
    .map(({ faultPoint }) => sideEffectKey(faultPoint.change));
  const isWorker = ({ faultPoint: { change } }: ObservedFaultPoint) =>
    change.kind === 'commit' && isDeferred(deferredWork, change) && !handlerKeys.includes(sideEffectKey(change));
  return [
    ...planAtSideEffects(planning, 'takeover', mayHandleRecord),
    ...planAtSideEffects(planning, 'takeover', isWorker).map(optionalDraft),
  ];
}

async function takeOver(context: InjectionContext): Promise<void> {
  const { harness, limits } = context;
  const { journal } = harness;
  await harness.instances.startSecond({ takesOver: true });
  const timelineLength = journal.timeline.length;
  const listSideEffects = trackSideEffects(context);
  // Startup, such as a migration, may block on a lock that the frozen instance holds.
  const hasStarted = async () => (await harness.readinessProblem()) === null || (await isBlocked(context));
  if (!(await awaitSecondInstance(context, hasStarted))) return;
  const startedAt = harness.now;
  const hasCommitted = () => listSideEffects().some(({ kind }) => kind === 'commit');
  // If the offset is already committed, the second instance can only find the work in a table, and may skip it.
  const mayWork = () => journal.lags().length > 0 || journal.idleFor < limits.processingTime;
  const waitResult = await harness.waitWhile(
    async () => !hasCommitted() && mayWork() && !(await isBlocked(context)),
    limits.evidenceTimeout,
  );
  await allowTwoPolls(context);
  const milliseconds = harness.now - startedAt;
  const hasFetched = journal.timeline.slice(timelineLength).some(({ kind }) => kind === 'fetched');
  // Lag that the baseline also has may belong to records that are not redelivered.
  if (waitResult === 'event' || hasFetched || !context.hasLag())
    journal.observations.takeover = { end: waitResult === 'event' ? 'taken-over' : 'timeout', milliseconds };
}
