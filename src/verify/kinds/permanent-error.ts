import { tested } from '../model/evidence.js';
import type { PermanentErrorFault } from '../model/schedule.js';
import { planPermanentErrors } from '../plan/permanent-errors.js';
import { assignIds, optionalDraft } from '../plan/planning.js';
import { PermanentErrorInjection } from '../run/faults/permanent-error.js';
import type { KindDefinition } from './definition.js';
import { requireAvoidableFaults } from './requirements.js';

/** Rejects one input's call or event every time. */
export const permanentErrorKind: KindDefinition<PermanentErrorFault> = {
  plan: (planning) => assignIds('refusal', planPermanentErrors(planning).map(optionalDraft)),
  inject: (fault, context) => new PermanentErrorInjection(context, fault),
  checkEvidence: (run) => requireAvoidableFaults(run) ?? tested,
  isLikelyToExposeBug: () => false,
  isLowPriority: () => true,
  mayBlock: true,
  hasOwnControl: true,
};
