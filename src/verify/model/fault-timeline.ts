// Relates the events of a timeline to the schedule's fault.

import type { Service } from '../service-file/service.ts';
import { uniqueInputValues } from './inputs.ts';
import { faultedInput, isOverlapWorkload, type OverlapWorkload, type Schedule } from './schedule.ts';
import { toSideEffect } from './side-effect.ts';
import { isFaultEvent, type TimelineEvent } from './timeline.ts';

const isBacklogRelease = (event: TimelineEvent) => event.kind === 'backlog' && event.what === 'is-free';

export const isInputAt =
  (index: number, { isRepeat }: { isRepeat: boolean }) =>
  (event: TimelineEvent) =>
    event.kind === 'input' && event.index === index && event.isRepeat === isRepeat;

/**
 * Splits the timeline into the events from the faulted input up to the first fault, and those after it. In a schedule
 * without faults, the repeated input or the backlog release counts as the fault.
 */
export function splitAtFault(
  { workload, faults: [fault] }: Schedule,
  timeline: readonly TimelineEvent[],
  lastInput = Infinity,
) {
  if (workload.way === 'long-backlog') return splitAtLastRelease(timeline, lastInput);
  const repeatedInputs = timeline.flatMap((event) => (event.kind === 'input' && event.isRepeat ? event.index : []));
  const workloadInput = isOverlapWorkload(workload)
    ? workload.inputs[0]
    : repeatedInputs.findLast((index) => index <= lastInput);
  const input = fault ? faultedInput(fault) : (workloadInput ?? 0);
  const isFaultSubstitute = isOverlapWorkload(workload) ? isBacklogRelease : isInputAt(input, { isRepeat: true });
  const faultIndex = timeline.findIndex(fault ? isFaultEvent : isFaultSubstitute);
  if (faultIndex < 0) return { input, before: [], after: [] };
  const inputIndex = Math.max(0, timeline.findIndex(isInputAt(input, { isRepeat: false })));
  return { input, before: timeline.slice(inputIndex, faultIndex), after: timeline.slice(faultIndex + 1) };
}

function splitAtLastRelease(timeline: readonly TimelineEvent[], lastInput: number) {
  const inputEvent = timeline.filter((event) => event.kind === 'input').findLast(({ index }) => index <= lastInput);
  const sinceInput = inputEvent ? timeline.slice(timeline.indexOf(inputEvent)) : [];
  const releaseIndex = Math.max(0, sinceInput.findIndex(isBacklogRelease));
  return {
    input: inputEvent?.index ?? 0,
    before: sinceInput.slice(0, releaseIndex),
    after: sinceInput.slice(releaseIndex + 1),
  };
}

/** Returns the input whose unique values the commit wrote, or null unless there is exactly one. */
export function attributeToInput(
  timelineEvent: TimelineEvent,
  { inputs }: OverlapWorkload,
  service: Service,
): number | null {
  if (timelineEvent.kind !== 'commit') return null;
  const writtenValues = new Set(timelineEvent.rows.flatMap(({ after }) => after ?? []));
  const isText = (value: string) => Number.isNaN(Number(value));
  const matchingInputs = inputs.filter((input) =>
    uniqueInputValues(service, input).some((value) => isText(value) && writtenValues.has(value)),
  );
  return matchingInputs.length === 1 ? (matchingInputs[0] ?? null) : null;
}

/** Whether an offset was committed while the side effect was held. */
export function commitsOffsetInHold(after: readonly TimelineEvent[]): boolean {
  const isOffsetCommit = (event: TimelineEvent) => toSideEffect(event)?.kind === 'offset-commit';
  // A lifecycle event, such as a kill, ends the hold.
  const commitOrHoldEnd = after.find((event) => event.kind === 'service' || isOffsetCommit(event));
  return commitOrHoldEnd?.kind === 'broker';
}
