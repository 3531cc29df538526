import { tested } from '../model/evidence.ts';
import type { SideEffectFault } from '../model/schedule.ts';
import { planBacklogs } from '../plan/backlogs.ts';
import { assignIds } from '../plan/planning.ts';
import { holdDuringShutdown, holdSideEffect } from '../run/faults/while-held.ts';
import { addSecondInstance } from '../run/second-instance.ts';
import type { KindDefinition } from './definition.ts';
import { requireFaults, requireSecondInstance, requireWorkload } from './requirements.ts';

/** Makes a second instance join or leave the consumer group while a side effect is in flight. */
export const rebalanceKind: KindDefinition<SideEffectFault> = {
  plan: (planning) => assignIds('rebalance', planBacklogs(planning).rebalance),
  inject: (fault, context) =>
    fault.kind === 'join'
      ? holdSideEffect(fault, context, (release) => addSecondInstance(context, 'joining').then(release))
      : holdDuringShutdown(fault, context, () => context.harness.instances.stopSecond()),
  checkEvidence: (run) => requireWorkload(run) ?? requireFaults(run) ?? requireSecondInstance(run) ?? tested,
  isLikelyToExposeBug: () => false,
};
