import type { Baseline } from '../baseline/baseline.ts';
import { databaseCount } from '../model/database-names.ts';
import { type Fault, type FaultPoint, type Schedule, type SideEffectFault, serialWorkload } from '../model/schedule.ts';
import type { Service } from '../service-file/service.ts';
import type { DeferredWork } from './deferred-work.ts';
import { distinctFaultPoints, type FaultPoints, isBusinessEffect, type ObservedFaultPoint } from './fault-points.ts';

/** The data shared by all planning functions. */
export interface PlanningContext {
  readonly service: Service;
  readonly baseline: Baseline;
  readonly faultPoints: FaultPoints;
  readonly deferredWork: DeferredWork;
  /** Whether the service is meant to run as several instances. */
  readonly allowsSecondInstance: boolean;
  /** Whether its ports also allow that. */
  readonly canAddInstance: boolean;
}

/** A schedule that has no id yet. */
export type ScheduleDraft<Injected extends Fault> = Pick<Schedule<Injected>, 'workload' | 'faults' | 'isOptional'>;

/** The maximum number of fault points per database at which a deployment or a single-process kill is tested. */
const maxWorkFaultPoints = 4;

export function optionalDraft<Injected extends Fault>(draft: ScheduleDraft<Injected>): ScheduleDraft<Injected> {
  return { ...draft, isOptional: true };
}

export function serialDraft<Injected extends Fault>(fault: Injected): ScheduleDraft<Injected> {
  return { workload: serialWorkload, faults: [fault] };
}

export function assignIds<Injected extends Fault>(
  kind: Schedule['kind'],
  drafts: readonly ScheduleDraft<Injected>[],
): Schedule<Injected>[] {
  return drafts.map((draft, index) => ({ id: `${kind}-${index + 1}`, kind, ...draft }));
}

/**
 * Plans one schedule per numbered fault point, with ids such as `3a`. An acknowledgment has no data, so failing it again
 * for a later input is equivalent. A kill is not, because the restarted service finds another state.
 */
export function planAtEveryFaultPoint(
  { faultPoints }: PlanningContext,
  kind: Schedule['kind'] & SideEffectFault['kind'],
  letter: string,
): Schedule<SideEffectFault>[] {
  const distinct = distinctFaultPoints(faultPoints.selected);
  return faultPoints.selected.flatMap(({ faultPoint }, index) => {
    const isAcknowledgment = faultPoint.change.kind === 'offset-commit' || faultPoint.change.kind === 'confirm';
    if (isAcknowledgment && kind !== 'kill' && !distinct.includes(faultPoint)) return [];
    return { id: `${index + 1}${letter}`, kind, ...serialDraft({ kind, faultPoint }) };
  });
}

/** Plans the fault at the first matching fault point of each distinct side effect. */
export function planAtSideEffects(
  { faultPoints }: PlanningContext,
  kind: SideEffectFault['kind'],
  matches: (point: ObservedFaultPoint) => boolean,
): ScheduleDraft<SideEffectFault>[] {
  return distinctFaultPoints(faultPoints.selected.filter(matches)).map((faultPoint) =>
    serialDraft({ kind, faultPoint }),
  );
}

export const mayHandleRecord = ({ faultPoint, followsFetch }: ObservedFaultPoint): boolean =>
  faultPoint.change.kind === 'commit' && followsFetch;

/** Returns the first few distinct commits, produces and calls. */
export function selectWorkFaultPoints({ faultPoints, service }: PlanningContext): FaultPoint[] {
  const work = faultPoints.selected.filter(({ faultPoint }) => isBusinessEffect(faultPoint.change));
  return distinctFaultPoints(work).slice(0, maxWorkFaultPoints * databaseCount(service));
}
