import { tested } from '../model/evidence.js';
import type { SideEffectFault } from '../model/schedule.js';
import { findCallTargets, planAtCalls } from '../plan/call-targets.js';
import { assignIds, optionalDraft } from '../plan/planning.js';
import { tolerateAbandonedCall } from '../run/abandoned-calls.js';
import { SideEffectInjection } from '../run/faults/at-side-effect.js';
import type { KindDefinition } from './definition.js';
import { requireAvoidableFaults } from './requirements.js';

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
