import { tested } from '../model/evidence.js';
import type { SideEffectFault } from '../model/schedule.js';
import { planAtEveryFaultPoint } from '../plan/planning.js';
import { SideEffectInjection } from '../run/faults/at-side-effect.js';
import type { KindDefinition } from './definition.js';
import { requireFaults } from './requirements.js';

/** Drops the connection after a side effect is applied. */
export const lostReplyKind: KindDefinition<SideEffectFault> = {
  plan: (planning) => planAtEveryFaultPoint(planning, 'lost-reply', 'c'),
  inject: (fault, context) => new SideEffectInjection(fault, context, { wireFault: 'lost-reply' }),
  checkEvidence: (run) => requireFaults(run) ?? tested,
  isLikelyToExposeBug: ({ change }, isRequest) => change.kind === 'commit' && isRequest,
};
