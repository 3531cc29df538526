import { tested } from '../model/evidence.js';
import type { SideEffectFault } from '../model/schedule.js';
import { planAtEveryFaultPoint } from '../plan/planning.js';
import { SideEffectInjection } from '../run/faults/at-side-effect.js';
import type { KindDefinition } from './definition.js';
import { requireFaults } from './requirements.js';

/** Rejects a side effect once. */
export const errorKind: KindDefinition<SideEffectFault> = {
  plan: (planning) => planAtEveryFaultPoint(planning, 'error', 'd'),
  inject: (fault, context) => new SideEffectInjection(fault, context, { wireFault: 'error' }),
  checkEvidence: (run) => requireFaults(run) ?? tested,
  isLikelyToExposeBug: ({ change }, isRequest) => change.kind === 'commit' && !isRequest,
  getsSecondFault: true,
};
