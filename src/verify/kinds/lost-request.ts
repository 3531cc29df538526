import { tested } from '../model/evidence.js';
import type { SideEffectFault } from '../model/schedule.js';
import { planAtEveryFaultPoint } from '../plan/planning.js';
import { SideEffectInjection } from '../run/faults/at-side-effect.js';
import type { KindDefinition } from './definition.js';
import { requireFaults } from './requirements.js';

/** Drops the connection before a side effect is applied. */
export const lostRequestKind: KindDefinition<SideEffectFault> = {
  plan: (planning) => planAtEveryFaultPoint(planning, 'lost-request', 'b'),
  inject: (fault, context) => new SideEffectInjection(fault, context, { wireFault: 'lost-request' }),
  checkEvidence: (run) => requireFaults(run) ?? tested,
  isLikelyToExposeBug: ({ change }) => change.kind === 'produce' || change.kind === 'call',
};
