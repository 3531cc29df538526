// Plans recovery schedules, which inject a second fault at a side effect that occurs only after a first fault.

import type { Baseline } from '../../baseline/baseline.ts';
import type { BaselineSummary, ScheduleResult } from '../../model/result.ts';
import { faultedInput, firstFaultPoint, hasBadInput, type Schedule, type SideEffect } from '../../model/schedule.ts';
import { sideEffectKey, toSideEffect } from '../../model/side-effect.ts';
import { isBackground, isBusinessEffect } from '../../plan/fault-points.ts';
import { kindDefinitions } from '../kinds.ts';

/** The second faults, by the letter that they have in a schedule id. */
const secondFaults = { a: 'kill', d: 'error' } as const;
const maxSideEffects = 3;

/** Returns the id of the schedule that a recovery schedule extends. Other ids are returned unchanged. */
export const parentScheduleId = (id: string): string => id.replace(/\+\d+[a-z]$/, '');

/** A bad input is checked by a runner of its own, which injects only one fault. */
export const mayRecover = (schedule: Schedule): boolean =>
  kindDefinitions[schedule.kind].getsSecondFault === true && !hasBadInput(schedule);

/**
 * Plans schedules such as `3d+1a`, which is `3d` plus a kill at the first side effect of its recovery. Unless
 * `inEverySchedule` is set, a side effect gets second faults only in the first schedule where it occurs.
 */
export function planRecoveries(
  results: readonly ScheduleResult[],
  baselineSummary: BaselineSummary,
  baseline: Baseline,
  inEverySchedule: boolean,
): Schedule[] {
  const targetedKeys = new Set<string>();
  return results.flatMap((result) => {
    const { id, workload, faults } = result.schedule;
    const sideEffects = recoverySideEffects(result, baselineSummary).filter(
      (effect) => !isBackground(effect, baseline),
    );
    return sideEffects.slice(0, maxSideEffects).flatMap((effect, index): Schedule[] => {
      const [first] = faults;
      if (!first || (targetedKeys.has(sideEffectKey(effect)) && !inEverySchedule)) return [];
      targetedKeys.add(sideEffectKey(effect));
      const faultPoint = { change: effect, input: faultedInput(first), occurrence: 1, next: null };
      return Object.entries(secondFaults).map(([letter, kind]) => ({
        id: `${id}+${index + 1}${letter}`,
        kind: 'recovery',
        workload,
        faults: [first, { kind, faultPoint }],
      }));
    });
  });
}

/**
 * Returns the side effects that never occur in the baseline, and the relay's outbox writes between a failed send and
 * its retry.
 */
function recoverySideEffects(
  { schedule, outcome, timeline }: ScheduleResult,
  { faultPoints, outboxes }: BaselineSummary,
): SideEffect[] {
  const isParked = outcome.kind === 'finding' && outcome.finding.diagnosis.name === 'parked';
  const hasHandledFault = isParked || outcome.kind === 'same' || outcome.kind === 'poison';
  if (!mayRecover(schedule) || !hasHandledFault) return [];
  const faultIndex = timeline.findIndex(
    ({ kind }) => kind === 'fault' || kind === 'statement-fault' || kind === 'garbage',
  );
  const sideEffects = timeline.slice(faultIndex + 1).flatMap((event) => toSideEffect(event) ?? []);
  const keys = sideEffects.map(sideEffectKey);
  const baselineKeys = new Set(faultPoints.map(({ change }) => sideEffectKey(change)));
  const failedEffect = firstFaultPoint(schedule)?.change;
  const retryIndex =
    failedEffect?.kind === 'produce' || failedEffect?.kind === 'call' ? keys.indexOf(sideEffectKey(failedEffect)) : 0;
  const isOutboxWriteBeforeRetry = (effect: SideEffect, index: number) =>
    (retryIndex < 0 || index < retryIndex) &&
    effect.kind === 'commit' &&
    effect.writes.every(({ table }) => outboxes.includes(table));
  return sideEffects.filter((effect, index) => {
    const key = sideEffectKey(effect);
    const isFirstOccurrence = keys.indexOf(key) === index;
    if (!isBusinessEffect(effect) || !isFirstOccurrence) return false;
    return !baselineKeys.has(key) || isOutboxWriteBeforeRetry(effect, index);
  });
}
