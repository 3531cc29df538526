import { tested } from '../model/evidence.ts';
import type { SideEffectFault } from '../model/schedule.ts';
import { planAtEveryFaultPoint } from '../plan/planning.ts';
import { SideEffectInjection } from '../run/faults/at-side-effect.ts';
import type { KindDefinition } from './definition.ts';
import { requireFaults } from './requirements.ts';

/** Rejects a side effect once. */
export const errorKind: KindDefinition<SideEffectFault> = {
  plan: (planning) => planAtEveryFaultPoint(planning, 'error', 'd'),
  inject: (fault, context) => new SideEffectInjection(fault, context, { wireFault: 'error' }),
  checkEvidence: (run) => requireFaults(run) ?? tested,
  isLikelyToExposeBug: ({ change }, isRequest) => change.kind === 'commit' && !isRequest,
  getsSecondFault: true,
};
