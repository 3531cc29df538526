// Facts about work that is missing.

import type { Difference } from '../../compare/difference.ts';
import { reportsFailure } from '../../compare/roles/dead-letters.ts';
import { isSuccess } from '../../harness/reply.ts';
import { firstFaultPoint, isOverlapWorkload, type SideEffect } from '../../model/schedule.ts';
import { isCommit, isSend, sideEffectsIn } from '../../model/side-effect.ts';
import { isTimeout, type TimelineEvent } from '../../model/timeline.ts';
import { filledOutboxes } from '../../origin/operations.ts';
import { isBusinessEffect } from '../../plan/fault-points.ts';
import { type CauseContext, eventsUntil, type Fact, hasEffect, isError, isRestart } from '../cause-context.ts';
import { eventsDuringHold, findReadDuringOutage, listFailedAttempts } from './faults.ts';

/** An exit within this time after an offset commit belongs to the same shutdown. */
const shutdownMilliseconds = 3000;

/** A handler that does not wait for a reply goes on sooner than this. */
const minTimeoutMilliseconds = 1000;

function findMissingPath(differences: readonly Difference[]): string | undefined {
  const missing = differences.find(({ kind, sink }) => kind === 'missing' && sink.kind === 'stub');
  return missing?.item.find(([name]) => name === 'request')?.[1]?.split(' ')[1];
}

/** Returns the last of the operation's earlier side effects that matches and was applied. */
function findApplied({ earlierEffects, origin, events }: CauseContext, matches: (effect: SideEffect) => boolean) {
  return earlierEffects.findLast(
    (effect) => matches(effect) && hasEffect(events, effect) && (origin?.surplusOf(effect) ?? 0) >= 0,
  );
}

/** Returns the events from the last failed attempt to the record's offset commit, and those after that commit. */
function splitAtAcknowledgment(context: CauseContext) {
  const { after, acknowledgesRecord } = context;
  const lastAttempt = listFailedAttempts(context).at(-1) ?? findReadDuringOutage(context);
  const index = after.findIndex(acknowledgesRecord);
  const commit = after[index];
  if (!lastAttempt || !commit || index < after.indexOf(lastAttempt) || context.before.some(acknowledgesRecord))
    return null;
  return { between: after.slice(after.indexOf(lastAttempt) + 1, index), commit, rest: after.slice(index + 1) };
}

function exitsAtOnce(context: CauseContext): boolean {
  const split = splitAtAcknowledgment(context);
  if (!split || split.between.some((event) => event.kind === 'fetched' || context.isStop(event))) return false;
  const next = split.rest.find((event) => event.kind !== 'broker' && event.kind !== 'input');
  const didMoreWork = sideEffectsIn(split.between).some(isBusinessEffect);
  return (
    !didMoreWork && next?.kind === 'exited' && context.isStop(next) && next.at - split.commit.at < shutdownMilliseconds
  );
}

function findResponse({ events, origin }: CauseContext) {
  return events
    .flatMap((event) => (event.kind === 'response' && event.index === origin?.faultPoint.input ? event : []))
    .find(isSuccess);
}

/** Whether inputs overlapped, and the only difference is the rows of a failed request that lack their event. */
function isHalfAppliedRequest({ finding, role, result }: CauseContext): boolean {
  const diagnosis = finding?.diagnosis;
  const hasRowsWithoutEvent = diagnosis?.name === 'half-done' && diagnosis.isOfFailedRequest === true;
  return hasRowsWithoutEvent && role === 'request' && isOverlapWorkload(result.schedule.workload);
}

/** Whether a missing side effect belongs to one known input. */
const isOfOneInput = (context: CauseContext): boolean => context.isSerial || isHalfAppliedRequest(context);

export const lossFacts = {
  lacksWork: ({ lacksWork }) => lacksWork,
  neverApplied(context) {
    const { isMissing, effect, origin, events, effectsPerInput } = context;
    if (!isOfOneInput(context) || !isMissing || !effect || context.lacksOnlyLaterWork) return false;
    if (!hasEffect(events, effect)) return { effect };
    // If a call to another path took effect, only the path tells the two apart.
    const path = findMissingPath(origin?.differences ?? []);
    const isPathCalled = events.some((event) => event.kind === 'call' && event.call.path === path);
    if (effect.kind === 'call' && path && !isPathCalled) return { effect: { ...effect, path } };
    return effectsPerInput > 1 ? { effect, number: effectsPerInput } : { effect };
  },
  /** The missing work is still stored in an inbox, an outbox or a queue table. */
  stillStored(context) {
    const { finding, lacksWork } = context;
    // The rows of such a request are business data, even if their table deduplicates like an inbox.
    const [name] = isHalfAppliedRequest(context) ? [] : (finding?.pending ?? []);
    return lacksWork && name !== undefined && { name };
  },

  committedPart(context) {
    const effect = isOfOneInput(context) && findApplied(context, isCommit);
    return effect && { effect };
  },

  committedOutboxRow(context) {
    const effect = findApplied(context, isCommit);
    const [name] = effect ? filledOutboxes(effect, context.summary) : [];
    const diagnosis = context.finding?.diagnosis;
    return diagnosis?.name === 'half-done' && diagnosis.event === 'phantom' && name !== undefined && { name };
  },

  sentFirst(context) {
    const effect = context.isSerial && findApplied(context, isSend);
    return effect && { effect };
  },

  offsetBeforeWork: ({ before, acknowledgesRecord, effect }) =>
    before.some(acknowledgesRecord) && !hasEffect(before, effect),

  /** A request is no longer pending after its client has given up. */
  offsetWhileDelayed: (context) =>
    context.faultKind === 'hold' &&
    !context.lacksOnlyLaterWork &&
    eventsUntil(eventsDuringHold(context) ?? [], isTimeout).some(context.acknowledgesRecord),

  finishedLaterRecord(context) {
    const duringHold = eventsUntil(eventsDuringHold(context) ?? [], context.acknowledgesRecord);
    // The other requests of a fan-out belong to the held record.
    const count = duringHold.filter((event) => hasEffect([event], context.effect)).length;
    return !context.isSerial && count >= context.effectsPerInput;
  },

  offsetThenExit: exitsAtOnce,

  offsetAfterError(context) {
    const split = splitAtAcknowledgment(context);
    return split !== null && !split.between.some(context.isStop);
  },

  /** The record came again after the last fault, and was acknowledged without the missing side effect. */
  skippedOnRedelivery({ after, record, acknowledgesRecord, timeline, isSerial }) {
    const isDelivery = (event: TimelineEvent) =>
      event.kind === 'fetched' &&
      event.topic === record?.topic &&
      event.partition === record.partition &&
      event.start <= record.offset &&
      record.offset <= event.offset;
    const sinceLastError = after.slice(after.findLastIndex(isError) + 1);
    const redelivery = sinceLastError.find((event) => isDelivery(event) && event !== timeline.find(isDelivery));
    return isSerial && redelivery && sinceLastError.slice(sinceLastError.indexOf(redelivery)).some(acknowledgesRecord);
  },

  /** The consumer committed past its unfinished work during the handover, and never read that work again. */
  offsetDuringHandover(context) {
    const { after, record, timeline } = context;
    const index = after.findIndex(context.acknowledgesRecord);
    const untilCommit = after.slice(0, index);
    const offsets = timeline.flatMap((event) =>
      event.kind === 'fetched' && event.topic === record?.topic ? `${event.partition} ${event.offset}` : [],
    );
    return index >= 0 && !untilCommit.some(isRestart) && new Set(offsets).size === offsets.length;
  },

  respondedWithSuccess(context) {
    const response = findResponse(context);
    return response && !response.isCommand && { number: response.status ?? 0 };
  },
  commandSucceeded: (context) => findResponse(context)?.isCommand,

  /** A status that reports a failure has replaced the baseline's. */
  storedFailure({ finding, isSerial, result }) {
    if (!isSerial || finding?.diagnosis.name !== 'different' || result.outcome.kind === 'needs-restart') return false;
    const difference = finding.differences.find(reportsFailure);
    return difference && { name: difference.sink.name };
  },

  /** The call or record that the fault hit was never sent successfully, and the service stored another result. */
  changedResultWithoutRetry({ finding, isSerial, result, after, effect }) {
    const failed = firstFaultPoint(result.schedule)?.change;
    const isDifferent = isSerial && finding?.diagnosis.name === 'different' && result.outcome.kind !== 'needs-restart';
    const [fault] = after;
    const isNotApplied = fault?.kind === 'fault' && (fault.fault === 'error' || fault.fault === 'lost-request');
    return (
      isDifferent &&
      isNotApplied &&
      effect &&
      failed &&
      isSend(failed) &&
      !hasEffect(after, failed) && { effect: failed }
    );
  },

  /** The client never learned the outcome of the call, and the service stored another result. */
  changedResultAfterTimeout({ finding, result, after }) {
    const call = firstFaultPoint(result.schedule)?.change ?? null;
    const isDifferent = finding?.diagnosis.name === 'different' && result.outcome.kind !== 'needs-restart';
    return isDifferent && after.some(isTimeout) && !hasEffect(after, call);
  },

  sentWithoutAcks({ finding, summary, result, after, lacksWork }) {
    const isUnacked = (name: string) => summary.hints.some((hint) => hint.kind === 'no-acks' && hint.topic === name);
    const hitsKafka =
      firstFaultPoint(result.schedule)?.change.kind === 'produce' ||
      after.some((event) => event.kind === 'server' && event.server === 'kafka');
    const [first] = finding?.differences ?? [];
    const lacksOnlyEvents = finding?.differences.every(({ kind, sink }) => kind === 'missing' && isUnacked(sink.name));
    return lacksWork && hitsKafka && lacksOnlyEvents && first && { name: first.sink.name };
  },

  parked: ({ finding }) => finding?.diagnosis.name === 'parked',
  replayReordered: ({ finding }) => finding?.replay?.isReordered,
  replayDuplicated: ({ finding }) => finding?.replay && finding.diagnosis.name === 'duplicated',
  replayLost: ({ finding }) => finding?.replay && ['lost', 'half-done'].includes(finding.diagnosis.name),

  /** The next thing that the process did after the error, or after a timeout, was a later step of the operation. */
  wentOn(context) {
    const { after, laterEffects } = context;
    const duringHold = eventsDuringHold(context);
    const failure = duringHold ? after[0] : listFailedAttempts(context).at(-1);
    if (!failure) return false;
    const sinceFailure = duringHold ?? after.slice(after.indexOf(failure) + 1);
    const isRestOfFanOut = (event: TimelineEvent) => context.effectsPerInput > 1 && hasEffect([event], context.effect);
    const next = eventsUntil(
      sinceFailure,
      (event) => context.isStop(event) || isRestart(event) || event.kind === 'fetched',
    ).find((event) => sideEffectsIn([event]).some(isBusinessEffect) && !isRestOfFanOut(event));
    const effect = next && laterEffects.find((later) => hasEffect([next], later));
    const hasWaited = !duringHold || (next !== undefined && next.at - failure.at >= minTimeoutMilliseconds);
    return effect && hasWaited && { effect };
  },
} satisfies Record<string, Fact>;
