import { tested } from '../model/evidence.ts';
import { hasBadInput, type PoisonFault } from '../model/schedule.ts';
import { assignIds, optionalDraft } from '../plan/planning.ts';
import { planOddRecords, planPoisonRecords } from '../plan/poison-records.ts';
import { MalformedRecordInjection } from '../run/faults/malformed-record.ts';
import { PermanentErrorInjection } from '../run/faults/permanent-error.ts';
import type { KindDefinition } from './definition.ts';
import { requireAvoidableFaults, requireDelivery, requireWorkload } from './requirements.ts';

/** Puts a record that the service can never process into a backlog. */
export const poisonKind: KindDefinition<PoisonFault> = {
  plan: (planning) =>
    assignIds('poison', [...planPoisonRecords(planning), ...planOddRecords(planning).map(optionalDraft)]),
  inject: (fault, context) =>
    fault.kind === 'garbage'
      ? new MalformedRecordInjection(context, fault)
      : new PermanentErrorInjection(context, fault),
  checkEvidence(run) {
    const releaseIndex = run.timeline.findLastIndex(
      ({ kind }) => kind === (hasBadInput(run.schedule) ? 'garbage' : 'backlog'),
    );
    return requireWorkload(run) ?? requireDelivery(run, releaseIndex) ?? requireAvoidableFaults(run) ?? tested;
  },
  isLikelyToExposeBug: () => false,
  isLowPriority: hasBadInput,
  getsSecondFault: true,
  mayBlock: true,
  hasOwnControl: true,
};
