import { tested } from '../model/evidence.js';
import type { SideEffectFault } from '../model/schedule.js';
import { planAtEveryFaultPoint } from '../plan/planning.js';
import { SideEffectInjection } from '../run/faults/at-side-effect.js';
import type { KindDefinition } from './definition.js';
import { requireFaults } from './requirements.js';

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
