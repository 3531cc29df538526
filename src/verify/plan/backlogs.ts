import { databaseCount } from '../model/database-names.ts';
import { isRequest, sharePartition, validOrders } from '../model/inputs.ts';
import type { FaultPoint, OverlapWorkload, SideEffectFault } from '../model/schedule.ts';
import { sideEffectKey } from '../model/side-effect.ts';
import type { Service } from '../service-file/service.ts';
import { findHandlerPoints } from './consumer-work.ts';
import { hasKnownQueue, isDeferred } from './deferred-work.ts';
import { distinctFaultPoints, isBusinessEffect, sortFaultPoints } from './fault-points.ts';
import { interleaves } from './footprint.ts';
import { optionalDraft, type PlanningContext, type ScheduleDraft } from './planning.ts';

/** The limits are small, because a difference is compared with every order of the backlog's inputs. */
const backlogLimits = { backlogs: 2, inputs: 20, orders: 24, sideEffects: 4 };

/** Splits the input into possible backlogs: consecutive records, or consecutive requests. */
export function splitIntoBacklogs(service: Service): number[][] {
  const groups: number[][] = [];
  for (const [index, { kind }] of service.input.entries()) {
    const group = groups.at(-1) ?? [];
    const mayJoinGroup = service.input[index - 1]?.kind === kind && group.length < backlogLimits.inputs;
    if (mayJoinGroup && validOrders(service, [...group, index]).length <= backlogLimits.orders) group.push(index);
    else groups.push([index]);
  }
  return groups;
}

export function backlogWorkload({ baseline }: PlanningContext, inputs: readonly number[]): OverlapWorkload {
  return { way: 'backlog', inputs, copies: 1, interleaves: interleaves(baseline, inputs) };
}

/**
 * Like {@link backlogWorkload}, for a schedule that targets deferred work. Claiming a job is not an intermediate state.
 */
export function deferredWorkload(
  { baseline, deferredWork }: PlanningContext,
  inputs: readonly number[],
): OverlapWorkload {
  return { way: 'backlog', inputs, copies: 1, interleaves: interleaves(baseline, inputs, deferredWork.queues) };
}

/** If a service produces to its own consumer, `deploy` hits the produce, and `consumerDeploy` hits the consumer. */
type BacklogPlans = Record<
  'backlog' | 'race' | 'deploy' | 'consumerDeploy' | 'rebalance',
  ScheduleDraft<SideEffectFault>[]
>;

/** Plans the schedules that use a backlog, grouped by schedule kind. */
export function planBacklogs(planning: PlanningContext): BacklogPlans {
  const { service, baseline, canAddInstance, deferredWork } = planning;
  const isQueueKnown = hasKnownQueue(baseline);
  const hasDeferredWork = (input: number) =>
    planning.faultPoints.byInput[input]?.some(({ faultPoint }) => isDeferred(deferredWork, faultPoint.change));
  const backlogs = splitIntoBacklogs(service).filter(
    (inputs) => inputs.length > 1 && (isQueueKnown || inputs.some(hasDeferredWork)),
  );
  const plans: BacklogPlans = { backlog: [], race: [], deploy: [], consumerDeploy: [], rebalance: [] };
  for (const inputs of backlogs.slice(0, backlogLimits.backlogs)) {
    const workload = isQueueKnown ? backlogWorkload(planning, inputs) : deferredWorkload(planning, inputs);
    const withoutFault: ScheduleDraft<SideEffectFault> = {
      workload: isQueueKnown ? workload : { ...workload, expectsOrder: true },
      faults: [],
    };
    const firstInput = inputs[0] ?? 0;
    const middleInput = inputs[Math.floor(inputs.length / 2)] ?? 0;
    const draftFault = (
      kind: SideEffectFault['kind'],
      faultPoint: FaultPoint,
      { copies }: Pick<OverlapWorkload, 'copies'> = { copies: 1 },
    ): ScheduleDraft<SideEffectFault> => ({
      workload: { ...workload, copies },
      faults: [{ kind, faultPoint, earlier: countEarlierOccurrences(planning, inputs, faultPoint) }],
    });
    const firstFaultPoints = queuedFaultPoints(planning, firstInput);
    const middleFaultPoints = queuedFaultPoints(planning, middleInput);
    plans.backlog.push(
      withoutFault,
      ...firstFaultPoints.flatMap((faultPoint) => [draftFault('error', faultPoint), draftFault('kill', faultPoint)]),
      ...middleFaultPoints.flatMap((faultPoint) => [draftFault('error', faultPoint), draftFault('kill', faultPoint)]),
    );
    const { handover, handler } = findHandlerPoints(planning, firstInput);
    const deployFaultPoint = handover ?? handler ?? firstFaultPoints.find(({ change }) => change.kind !== 'commit');
    if (deployFaultPoint && isQueueKnown) plans.deploy.push(draftFault('sigterm', deployFaultPoint));
    if (handover && handler) plans.consumerDeploy.push(draftFault('sigterm', handler));
    const rebalanceFaultPoint = handler ?? handover;
    if (rebalanceFaultPoint && canAddInstance && baseline.subscriptions.readers.length > 0)
      plans.rebalance.push(
        draftFault('join', rebalanceFaultPoint),
        draftFault('leave', rebalanceFaultPoint, { copies: 2 }),
      );
    // Within one partition, only a consumer that processes records concurrently can race with itself.
    if (handler && inputs.slice(1).some((input) => sharePartition(service, firstInput, input)))
      plans.race.push(draftFault('delay', handler));
  }
  return isQueueKnown ? plans : { ...plans, backlog: plans.backlog.map(optionalDraft) };
}

/**
 * Returns the fault points that an input reaches after the backlog is released. A request's own COMMIT happens earlier
 * and is excluded.
 */
function queuedFaultPoints({ service, faultPoints }: PlanningContext, input: number): FaultPoint[] {
  const businessPoints = (faultPoints.byInput[input] ?? []).filter(({ faultPoint }) =>
    isBusinessEffect(faultPoint.change),
  );
  const firstCommit = isRequest(service.input[input])
    ? businessPoints.findIndex(({ faultPoint }) => faultPoint.change.kind === 'commit')
    : -1;
  const queuedPoints = sortFaultPoints(businessPoints.slice(firstCommit + 1));
  return distinctFaultPoints(queuedPoints).slice(0, backlogLimits.sideEffects * databaseCount(service));
}

function countEarlierOccurrences(
  { faultPoints }: PlanningContext,
  inputs: readonly number[],
  { input, change }: FaultPoint,
): number {
  const earlierPoints = inputs.flatMap((otherInput) =>
    otherInput < input ? (faultPoints.byInput[otherInput] ?? []) : [],
  );
  return earlierPoints.filter(({ faultPoint }) => sideEffectKey(faultPoint.change) === sideEffectKey(change)).length;
}
