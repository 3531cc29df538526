// The evidence that several kinds need. Each function returns null if the run has it, and otherwise the run's outcome.

import { type CannotApplyReason, type NotTestedReason, notTested, type UntestedOutcome } from '../model/evidence.ts';
import type { RunRecord } from '../model/observations.ts';
import type { Outcome } from '../model/result.ts';
import { isOverlapWorkload, type Schedule, type SideEffect, type Write } from '../model/schedule.ts';
import { sideEffectKey, toSideEffect } from '../model/side-effect.ts';

/** `no-occasion` is the stored name for a schedule whose fault cannot be triggered in this service. */
export const cannotApply = (reason: CannotApplyReason): UntestedOutcome => ({ kind: 'no-occasion', reason });

/** Requires every fault to fire, unless the journal shows the targeted work in fewer, larger operations. */
export function requireFaults({ schedule, firedFaults, timeline }: RunRecord): UntestedOutcome | null {
  const unfiredFault = schedule.faults[firedFaults];
  if (!unfiredFault) return null;
  if (!('faultPoint' in unfiredFault)) return notTested({ name: 'not-fired' });
  const sentIndex = timeline.findIndex(
    (event) => event.kind === 'input' && event.index === unfiredFault.faultPoint.input,
  );
  const sideEffects = sentIndex < 0 ? [] : timeline.slice(sentIndex).flatMap((event) => toSideEffect(event) ?? []);
  const isBatched = sideEffects.some((sideEffect) => includesWork(sideEffect, unfiredFault.faultPoint.change));
  return isBatched ? cannotApply('batched') : notTested({ name: 'not-fired' });
}

/** In a batch, an upsert may insert the row that it updates in the baseline, so one matching kind of write is enough. */
export function includesWork(actual: SideEffect, target: SideEffect): boolean {
  if (actual.kind !== 'commit' || target.kind !== 'commit') return sideEffectKey(actual) === sideEffectKey(target);
  const hasTable = ({ table }: Write) => actual.writes.some((write) => write.table === table);
  const hasWrite = ({ table, kind }: Write) =>
    actual.writes.some((write) => write.table === table && write.kind === kind);
  return target.writes.every(hasTable) && target.writes.some(hasWrite);
}

/** Like {@link requireFaults}, for an operation that the service can finish its input without, such as a login. */
export function requireAvoidableFaults({ schedule, firedFaults }: RunRecord): UntestedOutcome | null {
  return firedFaults < schedule.faults.length ? cannotApply('not-needed') : null;
}

/** Requires the inputs to be sent as planned: all of them, to enough instances, and as a backlog if there is one. */
export function requireWorkload(run: RunRecord): UntestedOutcome | null {
  const { workload } = run.schedule;
  const { abandoned, backlog } = run.observations;
  if (!isOverlapWorkload(workload)) return null;
  if (abandoned) return abandoned === 'dependent' ? cannotApply('dependent') : notTested({ name: 'not-fired' });
  if (backlog === 'synchronous') return cannotApply('synchronous');
  if (workload.way !== 'race' && backlog !== 'built') return notTested({ name: 'no-backlog' });
  return workload.copies === 2 ? requireSecondInstance(run) : null;
}

export function requireSecondInstance({
  observations: { secondInstance = 'absent' },
}: RunRecord): UntestedOutcome | null {
  switch (secondInstance) {
    case 'joined':
      return null;
    case 'standby':
      return cannotApply('standby');
    case 'port-taken':
      return { kind: 'impossible', why: 'fixed-port' };
    case 'absent':
      return notTested({ name: 'no-second-instance' });
  }
}

/** Requires a fetch or a response after the timeline event at this index, which is -1 if nothing was sent. */
export function requireDelivery({ timeline }: RunRecord, sentIndex: number): UntestedOutcome | null {
  if (sentIndex < 0) return notTested({ name: 'not-fired' });
  const isDelivered = timeline.slice(sentIndex).some(({ kind }) => kind === 'fetched' || kind === 'response');
  return isDelivered ? null : notTested({ name: 'not-delivered' });
}

const inapplicableReasons: Partial<Record<NotTestedReason['name'], CannotApplyReason>> = {
  'not-fired': 'not-held',
  'no-backlog': 'not-held',
  'no-second-instance': 'single-instance',
};

/** An optional schedule that could not hold the work or start a second instance does not apply. */
export function tolerateIfOptional({ isOptional }: Schedule, outcome: Outcome): Outcome {
  if (!isOptional) return outcome;
  if (outcome.kind === 'impossible') return cannotApply(outcome.why);
  const reason = outcome.kind === 'not-tested' ? inapplicableReasons[outcome.reason.name] : undefined;
  return reason ? cannotApply(reason) : outcome;
}
