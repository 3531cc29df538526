import { pausedAfter } from '../../model/checkpoint.ts';
import { tested } from '../../model/evidence.ts';
import { isRequest, mayRepeat } from '../../model/inputs.ts';
import type { PlanningContext, ScheduleDraft } from '../../plan/planning.ts';
import { assignIds, optionalDraft } from '../../plan/planning.ts';
import type { KindDefinition } from '../definition.ts';
import { requireDelivery } from '../requirements.ts';
import { LateCopyDriver, tolerateLateCopy } from './driver.ts';
import { findUnmarkedRequests } from './unmarked-requests.ts';

/** Sends the first record, the first idempotent request, or a request with its own id again after all the other inputs. */
export const lateCopyKind: KindDefinition<never> = {
  plan: (planning) => assignIds('late-copy', planLateCopies(planning).map(optionalDraft)),
  inject: (fault) => fault,
  createDriver: (harness, schedule, context) =>
    schedule.workload.way === 'late-copy' ? new LateCopyDriver(harness, schedule, context, schedule.workload) : null,
  checkEvidence(run) {
    const repeatIndex = run.timeline.findLastIndex((event) => event.kind === 'input' && event.isRepeat);
    return requireDelivery(run, repeatIndex) ?? tested;
  },
  tolerate: tolerateLateCopy,
  isLikelyToExposeBug: () => false,
  isLowPriority: () => true,
};

function planLateCopies(planning: PlanningContext): ScheduleDraft<never>[] {
  const { service, baseline } = planning;
  const earlierInputs = service.input.slice(0, -1);
  const pausedTopics = pausedAfter(baseline, earlierInputs.length);
  const firstRecord = earlierInputs.findIndex((input) => input.kind === 'send' && !pausedTopics.includes(input.topic));
  const firstRequest = earlierInputs.findIndex((input) => isRequest(input) && mayRepeat(input));
  return [firstRecord, firstRequest, ...findUnmarkedRequests(planning)].flatMap((input) =>
    input < 0 ? [] : { workload: { way: 'late-copy', input }, faults: [] },
  );
}
