import { tested } from '../model/evidence.ts';
import type { SideEffectFault } from '../model/schedule.ts';
import { findCallTargets, planAtCalls } from '../plan/call-targets.ts';
import { assignIds, optionalDraft } from '../plan/planning.ts';
import { tolerateAbandonedCall } from '../run/abandoned-calls.ts';
import { SideEffectInjection } from '../run/faults/at-side-effect.ts';
import type { KindDefinition } from './definition.ts';
import { requireAvoidableFaults } from './requirements.ts';

/** Answers a call with HTTP 429 once. */
export const rateLimitKind: KindDefinition<SideEffectFault> = {
  plan: (planning) =>
    assignIds(
      'rate-limit',
      planAtCalls(findCallTargets(planning), { kind: 'error', answer: 'rate-limit' }).map(optionalDraft),
    ),
  inject(fault, context) {
    const afterHit = async () => context.harness.sessionExpiry.disable();
    return new SideEffectInjection(fault, context, { wireFault: 'error', afterHit });
  },
  checkEvidence: (run) => requireAvoidableFaults(run) ?? tested,
  tolerate: tolerateAbandonedCall,
  isLikelyToExposeBug: () => false,
  isLowPriority: () => true,
};
