import { tested } from '../model/evidence.ts';
import type { SideEffectFault } from '../model/schedule.ts';
import { distinctFaultPoints } from '../plan/fault-points.ts';
import {
  assignIds,
  type PlanningContext,
  planAtEveryFaultPoint,
  type ScheduleDraft,
  serialDraft,
} from '../plan/planning.ts';
import { SideEffectInjection } from '../run/faults/at-side-effect.ts';
import type { KindDefinition } from './definition.ts';
import { requireFaults } from './requirements.ts';

/** Rejects a side effect once. */
export const errorKind: KindDefinition<SideEffectFault> = {
  plan: (planning) => [
    ...planAtEveryFaultPoint(planning, 'error', 'd'),
    ...assignIds('error', planRetriable(planning)),
  ],
  isLowPriority: ({ faults }) => faults.some((fault) => 'answer' in fault),
  inject: (fault, context) => new SideEffectInjection(fault, context, { wireFault: 'error' }),
  checkEvidence: (run) => requireFaults(run) ?? tested,
  isLikelyToExposeBug: ({ change }, isRequest) => change.kind === 'commit' && !isRequest,
  getsSecondFault: true,
};

function planRetriable({ faultPoints }: PlanningContext): ScheduleDraft<SideEffectFault>[] {
  return distinctFaultPoints(faultPoints.selected)
    .filter(({ change }) => change.kind === 'produce')
    .map((faultPoint) => serialDraft({ kind: 'error', answer: 'retriable', faultPoint }));
}
