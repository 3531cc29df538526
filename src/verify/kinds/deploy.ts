import { tested } from '../model/evidence.js';
import type { SideEffectFault } from '../model/schedule.js';
import { planBacklogs } from '../plan/backlogs.js';
import { assignIds, selectWorkFaultPoints, serialDraft } from '../plan/planning.js';
import { holdDuringShutdown } from '../run/faults/while-held.js';
import type { KindDefinition } from './definition.js';
import { requireFaults, requireWorkload } from './requirements.js';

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
