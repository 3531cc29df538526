import { tested } from '../model/evidence.ts';
import type { SideEffectFault } from '../model/schedule.ts';
import { planAtEveryFaultPoint } from '../plan/planning.ts';
import { SideEffectInjection } from '../run/faults/at-side-effect.ts';
import type { KindDefinition } from './definition.ts';
import { requireFaults } from './requirements.ts';

/** Drops the connection before a side effect is applied. */
export const lostRequestKind: KindDefinition<SideEffectFault> = {
  plan: (planning) => planAtEveryFaultPoint(planning, 'lost-request', 'b'),
  inject: (fault, context) => new SideEffectInjection(fault, context, { wireFault: 'lost-request' }),
  checkEvidence: (run) => requireFaults(run) ?? tested,
  isLikelyToExposeBug: ({ change }) => change.kind === 'produce' || change.kind === 'call',
};
