import { tested } from '../../model/evidence.ts';
import { isOverlapWorkload, type SideEffectFault } from '../../model/schedule.ts';
import { planBacklogs } from '../../plan/backlogs.ts';
import { isBusinessEffect } from '../../plan/fault-points.ts';
import { assignIds } from '../../plan/planning.ts';
import type { KindDefinition } from '../definition.ts';
import { errorKind } from '../error.ts';
import { killKind } from '../kill.ts';
import { requireFaults, requireWorkload } from '../requirements.ts';

/** Lets inputs pile up and releases them together: without a fault, with an error, or with a kill. */
export const backlogKind: KindDefinition<SideEffectFault> = {
  plan: (planning) => assignIds('backlog', planBacklogs(planning).backlog),
  inject: (fault, context) => (fault.kind === 'kill' ? killKind : errorKind).inject(fault, context),
  checkEvidence: (run) => requireWorkload(run) ?? requireFaults(run) ?? tested,
  isLikelyToExposeBug: ({ change, input }, _, { workload }) =>
    isBusinessEffect(change) && isOverlapWorkload(workload) && input === workload.inputs[0],
};
