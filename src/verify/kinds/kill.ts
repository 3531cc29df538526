import { tested } from '../model/evidence.ts';
import type { SideEffectFault } from '../model/schedule.ts';
import { planAtEveryFaultPoint } from '../plan/planning.ts';
import { SideEffectInjection } from '../run/faults/at-side-effect.ts';
import type { KindDefinition } from './definition.ts';
import { requireFaults } from './requirements.ts';

/** Kills the service after a side effect is applied, but before the reply. */
export const killKind: KindDefinition<SideEffectFault> = {
  plan: (planning) => planAtEveryFaultPoint(planning, 'kill', 'a'),
  inject: (fault, context) =>
    new SideEffectInjection(fault, context, {
      wireFault: 'late-reply',
      afterHit: () => context.harness.instances.restart('killed'),
    }),
  checkEvidence: (run) => requireFaults(run) ?? tested,
  isLikelyToExposeBug: ({ change, next }) => change.kind === 'commit' && next !== null,
};
