import { tested } from '../../model/evidence.ts';
import { hasBadInput, isOverlapWorkload, type PoisonFault } from '../../model/schedule.ts';
import { assignIds, optionalDraft } from '../../plan/planning.ts';
import { BadInputDriver } from '../../run/bad-input/driver.ts';
import { PermanentErrorInjection } from '../../run/faults/permanent-error.ts';
import { orderWithout } from '../../run/overlap-driver.ts';
import type { KindDefinition } from '../definition.ts';
import { requireAvoidableFaults, requireDelivery, requireWorkload } from '../requirements.ts';
import { PoisonDriver } from './driver.ts';
import { MalformedRecordInjection } from './malformed-record.ts';
import { planOddRecords, planPoisonRecords } from './plan.ts';

/** Puts a record that the service can never process into a backlog. */
export const poisonKind: KindDefinition<PoisonFault> = {
  plan: (planning) =>
    assignIds('poison', [...planPoisonRecords(planning), ...planOddRecords(planning).map(optionalDraft)]),
  inject: (fault, context) =>
    fault.kind === 'garbage'
      ? new MalformedRecordInjection(context, fault)
      : new PermanentErrorInjection(context, fault),
  createDriver(harness, schedule, context) {
    const { workload } = schedule;
    if (workload.way === 'past-bad-input') return new BadInputDriver(harness, schedule, context, workload);
    return isOverlapWorkload(workload) ? new PoisonDriver(harness, schedule, context, workload) : null;
  },
  runControl: ({ workload, faults: [fault] }, controls, priority) =>
    fault?.kind === 'refusal' && isOverlapWorkload(workload)
      ? controls.run(orderWithout(workload, fault.input), priority)
      : null,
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
