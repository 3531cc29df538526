import type { SideEffect, SideEffectFault } from '../../model/schedule.ts';
import { toSideEffect } from '../../model/side-effect.ts';
import { timing } from '../../model/timing.ts';
import { isBackground } from '../../plan/fault-points.ts';
import { type SideEffectAction, SideEffectInjection } from './at-side-effect.ts';
import type { Injection, InjectionContext } from './injection.ts';

/** Holds back a side effect and runs `work`, which must either release it or kill the service. */
export function holdSideEffect(
  fault: SideEffectFault,
  context: InjectionContext,
  work: (release: () => void) => Promise<unknown>,
  isExempt?: SideEffectAction['isExempt'],
): Injection {
  const { journal, servers, sessionExpiry } = context.harness;
  const { change } = fault.faultPoint;
  // The other faults stop the service, which also closes the connection.
  let mayTimeOut = fault.kind === 'stall' || fault.kind === 'delay';
  const release = () => {
    mayTimeOut = false;
    journal.add({ kind: 'fault', change, fault: 'released' });
    servers.endHolds('release');
  };
  const onClientGone = () => {
    if (mayTimeOut) journal.add({ kind: 'fault', change, fault: 'timed-out' });
  };
  const afterHit = () => sessionExpiry.disableDuring(() => work(release));
  return new SideEffectInjection(fault, context, { wireFault: 'delay', afterHit, isExempt, onClientGone });
}

/** Holds back a side effect until a graceful shutdown has begun. */
export function holdDuringShutdown(
  fault: SideEffectFault,
  context: InjectionContext,
  shutDown: () => Promise<void>,
): Injection {
  return holdSideEffect(fault, context, (release) =>
    Promise.all([shutDown(), context.harness.waitFor(timing.signal).then(release)]),
  );
}

/** Returns a function that lists the side effects since this call, without background writes. */
export function trackSideEffects({
  harness,
  baseline,
}: Pick<InjectionContext, 'harness' | 'baseline'>): () => SideEffect[] {
  const { timeline } = harness.journal;
  const timelineLength = timeline.length;
  return () =>
    timeline
      .slice(timelineLength)
      .flatMap((event) => toSideEffect(event) ?? [])
      .filter((effect) => !isBackground(effect, baseline));
}

/** Whether a session waits for a lock. A service that was just active is not checked, because short waits are normal. */
export async function isBlocked({ harness, limits }: InjectionContext): Promise<boolean> {
  if (harness.journal.idleFor < limits.processingTime) return false;
  return (await harness.servers.database?.hasBlockedSession()) ?? false;
}

/** Allows time for a relay to poll twice. The service may stay busy while a lock is held, so a timeout is normal. */
export async function allowTwoPolls({ harness, baseline }: InjectionContext): Promise<void> {
  const quietTime = 2 * baseline.quietTime;
  await harness.waitWhile(() => harness.journal.idleFor < quietTime, quietTime + timing.tail);
}
