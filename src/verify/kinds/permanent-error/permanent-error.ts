import { tested } from '../../model/evidence.ts';
import { isRefusedSend, type PermanentErrorFault } from '../../model/schedule.ts';
import { assignIds, optionalDraft } from '../../plan/planning.ts';
import { BadInputDriver, orderWithoutRefused } from '../../run/bad-input/driver.ts';
import { PermanentErrorInjection } from '../../run/faults/permanent-error.ts';
import type { KindDefinition } from '../definition.ts';
import { cannotApply, requireAvoidableFaults } from '../requirements.ts';
import { planPermanentErrors } from './plan.ts';

/** Rejects one input's call or event every time. */
export const permanentErrorKind: KindDefinition<PermanentErrorFault> = {
  plan: (planning) => assignIds('refusal', planPermanentErrors(planning).map(optionalDraft)),
  inject: (fault, context) => new PermanentErrorInjection(context, fault),
  createDriver: (harness, schedule, context) =>
    schedule.workload.way === 'past-bad-input'
      ? new BadInputDriver(harness, schedule, context, schedule.workload)
      : null,
  runControl({ workload, faults: [fault] }, controls, priority) {
    const order =
      workload.way === 'past-bad-input' && isRefusedSend(fault) && orderWithoutRefused(workload, fault.input);
    return order ? controls.run(order, priority) : null;
  },
  checkEvidence: (run) =>
    requireAvoidableFaults(run) ?? (run.observations.hasEvadedError ? cannotApply('refusal-evaded') : tested),
  isLikelyToExposeBug: () => false,
  isLowPriority: () => true,
  mayBlock: true,
  hasOwnControl: true,
};
