// Decides which schedules show the same bug. This shapes the report, and never changes what a `known` item accepts.

import { bugScopes } from '../causes/cause.ts';
import { type Explanation, scopeOf } from '../causes/explain.ts';
import type { ScheduleResult } from '../model/result.ts';
import { firstFaultPoint, isDelay, isRefusedSend, scheduleTrigger } from '../model/schedule.ts';
import { isSameSideEffect } from '../model/side-effect.ts';
import type { TracedResult } from './known.ts';
import { wouldFail } from './severity.ts';
import { differingSinks, impactName } from './symptoms.ts';

/** A schedule that did not pass, with the cause that its timeline shows. */
export interface Symptom extends TracedResult {
  readonly explanation: Explanation | null;
}

/** Each kind of evidence outweighs the weaker ones. Similar differences add less than 1. */
const weights = { sameBug: 8, consequence: 6, sameCause: 4, sameFault: 2, sameOutcome: 1 };

/** Adds each schedule to the most similar group, or starts a new one. The most reliable schedules go first. */
export function groupSymptoms(symptoms: readonly Symptom[]): Symptom[][] {
  const doubt = ({ result, explanation }: Symptom) =>
    8 * Number(!wouldFail(result)) +
    4 * Number(!explanation?.bug) +
    2 * Number(!explanation) +
    Number(!isSerial(result));
  const groups: Symptom[][] = [];
  for (const symptom of symptoms.toSorted((one, other) => doubt(one) - doubt(other))) {
    const scores = groups.map((group) => scoreGroup(symptom, group));
    const bestScore = Math.max(0, ...scores);
    if (bestScore > 0) groups[scores.indexOf(bestScore)]?.push(symptom);
    else groups.push([symptom]);
  }
  return groups;
}

function scoreGroup(symptom: Symptom, group: readonly Symptom[]): number {
  return Math.max(...group.map((other) => scoreSimilarity(symptom, other)));
}

/** Returns 0 if the schedules show different bugs. */
function scoreSimilarity(one: Symptom, other: Symptom): number {
  const key = bugKey(one);
  if (key !== null && key === bugKey(other)) return weights.sameBug;
  if (isConsequence(one, other) || resembles(one, other)) return weights.consequence;
  if (!mayBeSameBug(one, other)) return 0;
  const weight = weighEvidence(one, other);
  return weight > 0 ? weight + compareDifferences(one.result, other.result) : 0;
}

/** Returns a key that is equal for the schedules whose timelines show one bug, or null if this one shows none. */
function bugKey({ result, explanation, origin }: Symptom): string | null {
  const bug = explanation?.bug;
  if (scopeOf(explanation) === 'service') return JSON.stringify([bug, explanation?.facts.at(-1)?.name]);
  if (result.outcome.kind === 'poison' && bug !== 'dead-letter-write')
    return `${impactName(result)} ${hasRefusedSend(result)}`;
  if (!bug || !origin) return null;
  return JSON.stringify([bug, origin.operation.key, bugScopes[bug] === 'write' && origin.sinks]);
}

/** Whether a cause that fits several bugs occurs in the operation of one of them, or of another such cause. */
function resembles(one: Symptom, other: Symptom): boolean {
  if (!startTogether(one, other)) return false;
  const otherBugs = other.explanation?.bug ?? other.explanation?.resembles ?? [];
  return [otherBugs].flat().some((bug) => one.explanation?.resembles.includes(bug));
}

/** Whether the schedule shows a milder form of a failure after an error, and so needs no fix of its own. */
export function isConsequence({ result, explanation }: Symptom, failure: Symptom): boolean {
  if (!wouldFail(failure.result) || scheduleTrigger(failure.result.schedule) !== 'error') return false;
  // A service that fails after any error of a call also gives up after a 429.
  if (impactName(result) === 'gives-up') return hitSameSideEffect(result, failure.result);
  if (failure.explanation?.bug !== 'ignored-error') return false;
  // A handler that goes on after a failed request also goes on after a rejected one.
  const [fault] = result.schedule.faults;
  if (impactName(result) === 'ignores-refusal' && isRefusedSend(fault))
    return (
      failure.explanation.cause === 'goes-on' &&
      isSameSideEffect(fault.send, firstFaultPoint(failure.result.schedule)?.change ?? null)
    );
  // A consumer that skips a failed record also skips one whose dead letter fails.
  if (result.outcome.kind === 'poison') return explanation?.bug === 'dead-letter-write';
  // It loses the record only if it then commits a later offset. Otherwise, a restart delivers the record again.
  const sharesSink = countSharedSinks(result, failure.result) > 0;
  return explanation?.cause === 'not-retried' && sharesSink && !hasInputAfterError(result);
}

/** A consumer that also ignores an input between the error and its restart has stopped, which is another bug. */
function hasInputAfterError({ timeline }: ScheduleResult): boolean {
  const restartIndex = timeline.findLastIndex((event) => event.kind === 'service' && event.what === 'stopped');
  const errorIndex = timeline.findLastIndex(({ kind }) => kind === 'fault' || kind === 'statement-fault');
  return timeline.slice(errorIndex, restartIndex).some(({ kind }) => kind === 'input');
}

function mayBeSameBug(one: Symptom, other: Symptom): boolean {
  const results = [one.result, other.result] as const;
  const lacksDifferences = results.some((result) => differingSinks(result).length === 0);
  // One dual write can both lose an event and publish a phantom, which differ in different sinks.
  const isOneDualWrite = results.every((result) => impactName(result) === 'half-done') && startTogether(one, other);
  return (
    wouldFail(one.result) === wouldFail(other.result) &&
    hasRefusedSend(one.result) === hasRefusedSend(other.result) &&
    (lacksDifferences || isOneDualWrite || countSharedSinks(...results) > 0) &&
    !startsElsewhere(one, other)
  );
}

function startTogether({ origin }: Symptom, other: Symptom): boolean {
  return origin !== null && origin.operation.key === other.origin?.operation.key;
}

/** Only a run with one input at a time shows reliably which operation wrote a table. Other runs show just the table. */
function startsElsewhere({ result, origin }: Symptom, other: Symptom): boolean {
  if (!origin || !other.origin || origin.operation.key === other.origin.operation.key) return false;
  if (scheduleTrigger(result.schedule) === 'stress') return false;
  if (isSerial(result) && isSerial(other.result)) return true;
  return !other.origin.differences.some(({ sink }) => origin.sinks.includes(sink.name));
}

function weighEvidence(one: Symptom, other: Symptom): number {
  const { explanation } = one;
  const otherExplanation = other.explanation;
  if (explanation?.bug && otherExplanation?.bug)
    return explanation.bug === otherExplanation.bug ? weights.sameCause : 0;
  if (explanation && explanation.cause === otherExplanation?.cause) return weights.sameCause;
  const trigger = scheduleTrigger(one.result.schedule);
  const otherTrigger = scheduleTrigger(other.result.schedule);
  const hasSameOutcome = impactName(one.result) === impactName(other.result);
  // Depending on where a handler stops, it loses all of its work or a part.
  const bothLackWork = [one, other].every(({ result }) => ['lost', 'half-done'].includes(impactName(result)));
  const hasSameFault = trigger === otherTrigger && hitSameSideEffect(one.result, other.result);
  if (hasSameFault && (hasSameOutcome || bothLackWork)) return weights.sameFault;
  if (!hasSameOutcome || (explanation && otherExplanation)) return 0;
  const isOverlapOnly = trigger === 'overlap' && one.result.schedule.faults.every(isDelay);
  const needsFault = otherTrigger !== 'overlap' && otherTrigger !== 'repeat';
  return isOverlapOnly && needsFault ? 0 : weights.sameOutcome;
}

/** Returns a number below 1: mostly the Jaccard index of the differing sinks, and a little for the same trigger. */
function compareDifferences(one: ScheduleResult, other: ScheduleResult): number {
  const allSinks = new Set([one, other].flatMap(differingSinks));
  const hasSameTrigger = scheduleTrigger(one.schedule) === scheduleTrigger(other.schedule);
  return (0.8 * (countSharedSinks(one, other) + 1)) / (allSinks.size + 1) + (hasSameTrigger ? 0.1 : 0);
}

function countSharedSinks(one: ScheduleResult, other: ScheduleResult): number {
  const otherSinks = differingSinks(other);
  return differingSinks(one).filter((sink) => otherSinks.includes(sink)).length;
}

function hitSameSideEffect(one: ScheduleResult, other: ScheduleResult): boolean {
  const effect = firstFaultPoint(one.schedule)?.change;
  return effect !== undefined && isSameSideEffect(effect, firstFaultPoint(other.schedule)?.change ?? null);
}

const isSerial = ({ schedule }: ScheduleResult): boolean => schedule.workload.way === 'serial';
const hasRefusedSend = ({ schedule }: ScheduleResult): boolean => isRefusedSend(schedule.faults[0]);
