import { tested } from '../model/evidence.js';
import type { RefusalFault } from '../model/schedule.js';
import { planRefusals } from '../plan/refusals.js';
import { RefusalInjection } from '../run/faults/refusal.js';
import type { KindDefinition } from './definition.js';
import { requireAvoidableFaults } from './requirements.js';

/** Rejects one input's call or event every time. */
export const refusalKind: KindDefinition<RefusalFault> = {
  plan: () => [],
  planSupplements: planRefusals,
  inject: (fault, context) => new RefusalInjection(context, fault),
  checkEvidence: (run) => requireAvoidableFaults(run) ?? tested,
  isLikelyToExposeBug: () => false,
  mayBlock: true,
  hasOwnControl: true,
};
