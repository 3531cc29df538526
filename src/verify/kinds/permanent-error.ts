import { tested } from '../model/evidence.ts';
import type { PermanentErrorFault } from '../model/schedule.ts';
import { planPermanentErrors } from '../plan/permanent-errors.ts';
import { assignIds, optionalDraft } from '../plan/planning.ts';
import { PermanentErrorInjection } from '../run/faults/permanent-error.ts';
import type { KindDefinition } from './definition.ts';
import { requireAvoidableFaults } from './requirements.ts';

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
