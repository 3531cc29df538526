import { tested } from '../model/evidence.ts';
import type { SideEffectFault } from '../model/schedule.ts';
import { planBacklogs } from '../plan/backlogs.ts';
import { assignIds, selectWorkFaultPoints, serialDraft } from '../plan/planning.ts';
import { holdDuringShutdown } from '../run/faults/while-held.ts';
import type { KindDefinition } from './definition.ts';
import { requireFaults, requireWorkload } from './requirements.ts';

/** Sends SIGTERM while a side effect is in flight, and then starts the service again. */
export const deployKind: KindDefinition<SideEffectFault> = {
  plan(planning) {
    const serial = selectWorkFaultPoints(planning).map((faultPoint) => serialDraft({ kind: 'sigterm', faultPoint }));
    const { deploy, consumerDeploy } = planBacklogs(planning);
    return assignIds('deploy', [...deploy, ...serial, ...consumerDeploy]);
  },
  inject: (fault, context) => holdDuringShutdown(fault, context, () => context.harness.instances.restart('terminated')),
  checkEvidence: (run) => requireWorkload(run) ?? requireFaults(run) ?? tested,
  isLikelyToExposeBug: () => false,
};
