// Selects the side effects to hold while later inputs are pending.

import { isRequest } from '../model/inputs.ts';
import type { FaultPoint, OverlapWorkload, SideEffectFault } from '../model/schedule.ts';
import { isSend, sideEffectKey } from '../model/side-effect.ts';
import { backlogWorkload, deferredWorkload, splitIntoBacklogs } from './backlogs.ts';
import { isDeferred } from './deferred-work.ts';
import { isBusinessEffect, sortFaultPoints } from './fault-points.ts';
import { optionalDraft, type PlanningContext, type ScheduleDraft } from './planning.ts';

const maxSideEffects = 3;

export interface HeldWork {
  /** A side effect of the workload's first input. */
  readonly faultPoint: FaultPoint;
  readonly workload: OverlapWorkload;
  /** Whether this is the first side effect of a record, which only its uncommitted offset protects. */
  readonly isFirstOfRecord: boolean;
  readonly isOptional?: true;
}

/**
 * Returns a record's first side effect and the first send of a record or a relay, and then any other deferred work.
 * Each side effect occurs once.
 */
export function findHeldWork(planning: PlanningContext): HeldWork[] {
  const knownWork = findInBacklogs(planning, findHeldPoints, backlogWorkload);
  const deferred = findInBacklogs(planning, findDeferredFaultPoints, deferredWorkload, knownWork);
  return [...knownWork, ...deferred.map((work) => ({ ...work, isFirstOfRecord: false, isOptional: true }) as const)];
}

/** Returns the schedule that holds the work, with one of the ways to send the later inputs. */
export function holdingDraft(
  { faultPoint, workload, isOptional }: HeldWork,
  kind: 'hold' | 'stall',
  way: OverlapWorkload['way'],
): ScheduleDraft<SideEffectFault> {
  const draft = { workload: { ...workload, way }, faults: [{ kind, faultPoint }] };
  return isOptional ? optionalDraft(draft) : draft;
}

function findInBacklogs(
  planning: PlanningContext,
  findFaultPointsOf: typeof findHeldPoints,
  createWorkload: typeof backlogWorkload,
  alreadyHeld: readonly HeldWork[] = [],
): HeldWork[] {
  const candidates = splitIntoBacklogs(planning.service).flatMap((group) => {
    const start = group.slice(0, -1).findIndex((input) => findFaultPointsOf(planning, input).length > 0);
    const firstInput = group[start];
    if (firstInput === undefined) return [];
    const workload = createWorkload(planning, group.slice(start));
    const isRecord = !isRequest(planning.service.input[firstInput]);
    return findFaultPointsOf(planning, firstInput).map((faultPoint, index) => ({
      faultPoint,
      workload,
      isFirstOfRecord: isRecord && index === 0,
    }));
  });
  const seenKeys = new Set(alreadyHeld.map(({ faultPoint }) => sideEffectKey(faultPoint.change)));
  const distinctWork: HeldWork[] = [];
  for (const work of candidates) {
    const key = sideEffectKey(work.faultPoint.change);
    if (!seenKeys.has(key)) distinctWork.push(work);
    seenKeys.add(key);
  }
  return distinctWork.slice(0, maxSideEffects);
}

function findDeferredFaultPoints({ faultPoints, deferredWork }: PlanningContext, input: number): FaultPoint[] {
  return sortFaultPoints(faultPoints.byInput[input] ?? []).flatMap(({ faultPoint }) =>
    isDeferred(deferredWork, faultPoint.change) ? faultPoint : [],
  );
}

function findHeldPoints({ service, baseline, faultPoints }: PlanningContext, input: number): FaultPoint[] {
  const points = (faultPoints.byInput[input] ?? []).flatMap(({ faultPoint }) =>
    isBusinessEffect(faultPoint.change) ? faultPoint : [],
  );
  const findSend = (start: number) =>
    points
      .slice(start)
      .filter(({ change }) => isSend(change))
      .slice(0, 1);
  if (!isRequest(service.input[input])) return [...points.slice(0, 1), ...findSend(1)];
  const outboxes = baseline.checker.roles.tablesWithRole('outbox');
  const hasSlot = baseline.subscriptions.slots.length > 0;
  const enqueueIndex = points.findIndex(
    ({ change }) =>
      change.kind === 'commit' && (hasSlot || change.writes.some(({ table }) => outboxes.includes(table))),
  );
  return enqueueIndex < 0 ? [] : findSend(enqueueIndex);
}
