import { tested } from '../model/evidence.ts';
import type { SideEffectFault } from '../model/schedule.ts';
import { timing } from '../model/timing.ts';
import { findCallTargets, planAtCalls } from '../plan/call-targets.ts';
import { assignIds, optionalDraft } from '../plan/planning.ts';
import { tolerateAbandonedCall } from '../run/abandoned-calls.ts';
import { SideEffectInjection } from '../run/faults/at-side-effect.ts';
import type { Injection, InjectionContext } from '../run/faults/injection.ts';
import type { KindDefinition } from './definition.ts';
import { requireAvoidableFaults } from './requirements.ts';

/** Executes a call, and withholds its reply until the client gives up. */
export const lateReplyKind: KindDefinition<SideEffectFault> = {
  plan: (planning) =>
    assignIds(
      'late-reply',
      planAtCalls(findCallTargets(planning), { kind: 'lost-reply', answer: 'late-reply' }).map(optionalDraft),
    ),
  inject: withholdReply,
  checkEvidence(run) {
    const isAnswered = run.timeline.some((event) => event.kind === 'fault' && event.fault === 'answered');
    const bound = { name: 'no-timeout', milliseconds: timing.requestHold } as const;
    return requireAvoidableFaults(run) ?? (isAnswered ? { kind: 'tested', bound } : tested);
  },
  tolerate: tolerateAbandonedCall,
  isLikelyToExposeBug: () => false,
  isLowPriority: () => true,
  estimateWait: () => timing.requestHold,
};

function withholdReply(fault: SideEffectFault, context: InjectionContext): Injection {
  const { harness } = context;
  const { journal, servers, sessionExpiry } = harness;
  const { change } = fault.faultPoint;
  let isWaiting = true;
  const endWait = (end: 'timed-out' | 'answered') => {
    if (isWaiting) journal.add({ kind: 'fault', change, fault: end });
    isWaiting = false;
    servers.endHolds('release');
  };
  const afterHit = async () => {
    journal.add({ kind: 'fault', change, fault: 'withheld' });
    sessionExpiry.disable();
    context.onLongFault();
    // The time is real, because the request of an input has its own timeout.
    const deadline = harness.now + timing.requestHold;
    await harness.waitWhile(() => isWaiting && harness.now < deadline, timing.requestHold);
    endWait('answered');
  };
  const onClientGone = () => endWait('timed-out');
  return new SideEffectInjection(fault, context, { wireFault: 'late-reply', afterHit, onClientGone });
}
