import { tested } from '../../model/evidence.ts';
import { isOverlapWorkload, laggingTopicOf, type SideEffectFault } from '../../model/schedule.ts';
import { planBacklogs } from '../../plan/backlogs.ts';
import { isBusinessEffect } from '../../plan/fault-points.ts';
import { assignIds } from '../../plan/planning.ts';
import type { KindDefinition } from '../definition.ts';
import { errorKind } from '../error.ts';
import { killKind } from '../kill.ts';
import { cannotApply, requireFaults, requireWorkload } from '../requirements.ts';
import { LaggingPartitionDriver } from './lagging-driver.ts';
import { addedPartitions, planLaggingPartitions, withMorePartitions } from './lagging-plan.ts';

/**
 * Lets inputs pile up and releases them together: without a fault, with an error, or with a kill. Or lets only one
 * partition lag behind the others.
 */
export const backlogKind: KindDefinition<SideEffectFault> = {
  plan: (planning) => assignIds('backlog', [...planBacklogs(planning).backlog, ...planLaggingPartitions(planning)]),
  inject: (fault, context) => (fault.kind === 'kill' ? killKind : errorKind).inject(fault, context),
  adaptService(schedule, baseline, failedAttempts) {
    const topic = laggingTopicOf(schedule);
    return topic === undefined ? null : withMorePartitions(baseline, topic, failedAttempts);
  },
  createDriver(harness, schedule, context) {
    const { workload } = schedule;
    const lags = isOverlapWorkload(workload) && workload.laggingTopic !== undefined;
    return lags ? new LaggingPartitionDriver(harness, schedule, context, workload) : null;
  },
  checkEvidence(run) {
    if (laggingTopicOf(run.schedule) === undefined) return requireWorkload(run) ?? requireFaults(run) ?? tested;
    const { laggingPartition = 'not-spread' } = run.observations;
    return laggingPartition === 'overtaken' ? tested : cannotApply(laggingPartition);
  },
  countAttempts: (_, reason) => (reason === 'not-spread' ? addedPartitions.length : 1),
  isLikelyToExposeBug: ({ change, input }, _, { workload }) =>
    isBusinessEffect(change) && isOverlapWorkload(workload) && input === workload.inputs[0],
};
