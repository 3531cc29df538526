import { tested } from '../model/evidence.ts';
import type { SideEffectFault } from '../model/schedule.ts';
import { planAtEveryFaultPoint } from '../plan/planning.ts';
import { SideEffectInjection } from '../run/faults/at-side-effect.ts';
import type { KindDefinition } from './definition.ts';
import { requireFaults } from './requirements.ts';

/** Drops the connection after a side effect is applied. */
export const lostReplyKind: KindDefinition<SideEffectFault> = {
  plan: (planning) => planAtEveryFaultPoint(planning, 'lost-reply', 'c'),
  inject: (fault, context) => new SideEffectInjection(fault, context, { wireFault: 'lost-reply' }),
  checkEvidence: (run) => requireFaults(run) ?? tested,
  isLikelyToExposeBug: ({ change }, isRequest) => change.kind === 'commit' && isRequest,
};
