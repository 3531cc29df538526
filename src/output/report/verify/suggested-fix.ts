// Infers the likely bug behind a finding. Each suggestion needs evidence in the timeline, because a wrong one is worse
// than none.

import { isSuccess } from '../../../verify/harness/reply.js';
import { isConsumerFault } from '../../../verify/model/consumer-fault.js';
import type { BaselineSummary, Finding, ScheduleResult } from '../../../verify/model/result.js';
import { firstFaultPoint, isOverlapFeed, type Schedule, type SideEffect } from '../../../verify/model/schedule.js';
import type { TimelineEvent } from '../../../verify/model/timeline.js';
import {
  createFixContext,
  differingBusinessTables,
  type FixContext,
  isCommit,
  isOffset,
  sideEffectsIn,
  usesOutbox,
  writesAny,
  writesDifferingPlace,
} from './fix-context.js';
import type { SuggestedFix } from './fix-lessons.js';
import { fixForHeldWork } from './held-work-fix.js';
import { presentationOf } from './kinds.js';
import { attributeToInput, commitsOffsetInHold, isSameSideEffect } from './phrases.js';
import { fixForConsumerFault } from './reading-fixes.js';
import { mayHaveSkippedRecord } from './skipped-records.js';
import type { ReportSubject } from './view.js';

/** Suggests a fix for a finding, or returns null if the timeline matches no known bug pattern. */
export function suggestFix(
  result: ScheduleResult,
  finding: Finding,
  fullBaseline: BaselineSummary,
  subject: ReportSubject,
): SuggestedFix | null {
  const { schedule, timeline, outcome } = result;
  const [fault] = schedule.faults;
  const context = createFixContext(result, finding, fullBaseline, subject);
  const presentation = presentationOf(schedule);
  if (presentation.suggestFix) return context && presentation.suggestFix(result, context);
  if (isConsumerFault(fault)) return fixForConsumerFault(fault, result, finding);
  if (!context) return null;
  if (outcome.kind === 'needs-restart')
    return mayHaveSkippedRecord(result) ? 'not-retried' : presentation.fixForNeededRestart(schedule);
  if (finding.replay) return fixForReplay(finding);
  if (finding.diagnosis.name !== 'interleaved' && losesWithoutAcks(context)) return 'acks-0';
  return fixForHeldWork(context) ?? fixForFault(context, timeline, subject);
}

function fixForFault(
  context: FixContext,
  timeline: readonly TimelineEvent[],
  subject: ReportSubject,
): SuggestedFix | null {
  const { schedule, finding, faultKind, baselineSummary, isRequest, isDownstream, appliedEffects, after } = context;
  const { diagnosis } = finding;
  if (diagnosis.name === 'interleaved') return null;
  if (diagnosis.name === 'doubled' && holdsWorker(context)) return 'unlocked-worker';
  if (diagnosis.name === 'parked' && hasLaterRecordWithKey(schedule, subject)) return 'poison-parks-key';
  if (faultKind === 'garbage' || faultKind === 'refusal')
    return diagnosis.name === 'doubled' ? fixForDuplicated(context) : 'poison-spreads';
  const ownRule = presentationOf(schedule).fixForFault;
  if (ownRule && diagnosis.name !== 'parked') return ownRule(context);
  const { feed } = schedule;
  const owners =
    isOverlapFeed(feed) && feed.way !== 'race'
      ? timeline.flatMap((event) => attributeToInput(event, feed, subject.service) ?? [])
      : [];
  const distinctOwners = [...new Set(owners)];
  if (diagnosis.name === 'different' && distinctOwners.some((owner, at) => owner < (distinctOwners[at - 1] ?? 0)))
    return 'unordered';
  // The inbox has every record, so the fault did not lose any.
  const isAllHandled =
    baselineSummary.inboxes.length > 0 && finding.differences.every(({ kind }) => kind === 'changed');
  if (
    faultKind === 'delay' ||
    faultKind === 'stall' ||
    faultKind === 'backlog' ||
    (isOverlapFeed(schedule.feed) && diagnosis.name === 'lost' && isAllHandled)
  )
    return fixForOverlap(context);
  const isMissing = diagnosis.name === 'lost' || diagnosis.name === 'half-done';
  if (isMissing && losesInSlot(context)) return fixForSlot(context);
  if (
    isMissing &&
    !finding.startsAtLatest &&
    (faultKind === 'sigterm' || faultKind === 'join' || faultKind === 'leave')
  ) {
    const isAcknowledged = sideEffectsIn(after).some(isOffset) && !appliedEffects.some(isOffset) && !isRequest;
    if (isAcknowledged && diagnosis.name === 'lost') return faultKind === 'sigterm' ? 'shutdown' : 'revoked';
    if (faultKind !== 'sigterm') return null;
  }
  switch (diagnosis.name) {
    case 'doubled':
      return fixForDuplicated(context);
    case 'lost':
      return fixForLost(context);
    case 'half-done':
      if (diagnosis.event === 'lost') return fixForLostEvent(context);
      if (finding.hasReadAborted) return 'read-uncommitted';
      if (isDownstream) return fixForLost({ ...context, appliedEffects: [] });
      return usesOutbox(context) ? null : 'dual-write';
    case 'parked':
      return 'parked';
    case 'reordered':
      return usesOutbox(context) ? 'overtakes' : null;
    case 'stuck':
      if (diagnosis.how === 'no-start') return 'leftover';
      return context.appliedEffects.some(isCommit) || faultKind === 'takeover' ? 'fails-on-repeat' : 'never-recovers';
    case 'different':
      if (['error', 'outage', 'lost-request'].includes(faultKind)) return 'took-for-refusal';
      if (finding.differences.every(({ place }) => baselineSummary.outboxes.includes(place.name))) return 'claim-stays';
      return repeatsWork(context) ? 'not-repeatable' : null;
  }
}

/** Whether the input was delivered again, or one of its side effects occurred both before and after the fault. */
function repeatsWork({ faultKind, appliedEffects, after }: FixContext): boolean {
  const isRetry = (event: TimelineEvent) => event.kind === 'fetched' || (event.kind === 'input' && event.isRepeat);
  const isRepeated = (change: SideEffect) => appliedEffects.some((applied) => isSameSideEffect(applied, change));
  const untilNextInput = after.findIndex((event) => event.kind === 'input' && !event.isRepeat);
  const own = untilNextInput < 0 ? after : after.slice(0, untilNextInput);
  return (
    faultKind === 'twice' ||
    own.some(isRetry) ||
    sideEffectsIn(own).filter(isRepeated).length >= Math.max(1, appliedEffects.length)
  );
}

/** Whether a record whose write is rejected is followed by another record with its key. */
function hasLaterRecordWithKey({ faults: [fault] }: Schedule, { service }: ReportSubject): boolean {
  if (fault?.kind !== 'refusal') return false;
  const [poison, ...later] = service.input.slice(fault.input).filter((input) => input.kind === 'send');
  return later.some(({ topic, key }) => key !== null && key === poison?.key && topic === poison.topic);
}

/** Whether the fault hit a produce request or the broker, and only records produced with acks=0 are missing. */
function losesWithoutAcks({ schedule, finding, baselineSummary }: FixContext): boolean {
  const isUnacked = (name: string) =>
    baselineSummary.hints.some((hint) => hint.kind === 'no-acks' && hint.topic === name);
  const hitsKafka = firstFaultPoint(schedule)?.change.kind === 'produce' || schedule.id === 'restart-kafka';
  const isLost = finding.differences.every(({ kind, place }) => kind === 'missing' && isUnacked(place.name));
  return hitsKafka && finding.differences.length > 0 && isLost;
}

/** Whether the relay reads a replication slot, and the transaction committed but its event is missing. */
function losesInSlot({ finding: { differences }, baselineEffects, baselineSummary }: FixContext): boolean {
  const written = baselineEffects.find(isCommit)?.writes.map(({ table }) => table) ?? [];
  return (
    baselineSummary.sites.some(({ change }) => change.kind === 'confirm') &&
    differences.some(({ kind, place }) => kind === 'missing' && place.kind !== 'table') &&
    !differences.some(({ place }) => place.kind === 'table' && written.includes(place.name))
  );
}

/**
 * Distinguishes a relay that confirms before publishing from one that resumes too far ahead and confirms changes that
 * it never received.
 */
function fixForSlot({ appliedEffects, after }: FixContext): SuggestedFix | null {
  const restart = after.findIndex((event) => event.kind === 'service' && event.what === 'restarted');
  const early = [...appliedEffects, ...sideEffectsIn(restart < 0 ? after : after.slice(0, restart))];
  if (early.some(({ kind }) => kind === 'confirm')) return 'confirms-first';
  return restart >= 0 && !after.slice(restart).some(({ kind }) => kind === 'decoded') ? 'starts-ahead' : null;
}

/** Whether two instances are running, and the held COMMIT marks an inbox row inserted by an earlier commit. */
function holdsWorker({ schedule, faultKind, baselineSummary }: FixContext): boolean {
  const change = firstFaultPoint(schedule)?.change;
  const hasTwoInstances =
    faultKind === 'takeover' || faultKind === 'join' || (isOverlapFeed(schedule.feed) && schedule.feed.copies === 2);
  const writes = change?.kind === 'commit' ? change.writes : [];
  return (
    hasTwoInstances && writes.some(({ table, kind }) => kind !== 'insert' && baselineSummary.inboxes.includes(table))
  );
}

/** Suggests a fix for how a poison record was handled. Returns null if that handling is intended. */
export function suggestPoisonFix({ schedule, outcome }: ScheduleResult): SuggestedFix | null {
  if (outcome.kind !== 'poison' || outcome.isAccepted) return null;
  if (outcome.poisonHandling.name === 'blocks') return 'poison-blocks';
  return presentationOf(schedule).fixForDroppedRecord ?? 'poison-drops';
}

/** Suggests a fix for a finding caused by overlapping inputs alone, without any failure. */
function fixForOverlap(context: FixContext): SuggestedFix | null {
  const { finding, baselineSummary, faultKind } = context;
  const { diagnosis, differences } = finding;
  if (diagnosis.name === 'reordered') return diagnosis.isInputOrder ? null : 'unordered';
  if (diagnosis.name === 'stuck' || diagnosis.name === 'parked') return null;
  const inTables = differences.filter(
    ({ place }) => place.kind === 'table' && !baselineSummary.outboxes.includes(place.name),
  );
  const lacksRow = differences.some(({ place, kind }) => place.kind === 'table' && kind === 'missing');
  if (diagnosis.name === 'half-done' && diagnosis.event === 'lost' && !lacksRow)
    return usesOutbox(context) && faultKind === 'delay' ? 'cursor' : null;
  if (inTables.length > 0 && inTables.every(({ kind }) => kind === 'changed')) return 'lost-update';
  return faultKind === 'delay' && differences.some(({ place, kind }) => place.kind === 'table' && kind === 'extra')
    ? 'check-then-act'
    : null;
}

function fixForReplay({ diagnosis: { name }, replay }: Finding): SuggestedFix | null {
  if (name === 'different') return replay?.isReordered ? 'replay-unordered' : null;
  return name === 'doubled' ? 'replay-repeats' : 'replay-drops';
}

function fixForDuplicated(context: FixContext): SuggestedFix | null {
  const { finding, faultKind, isRequest, baselineEffects, baselineSummary } = context;
  const differsIn = (kind: string) => finding.differences.some(({ place }) => place.kind === kind);
  const inboxWriteIndex = baselineEffects.findIndex((change) => writesAny(change, baselineSummary.inboxes));
  if (!differsIn('table') && (faultKind !== 'twice' || inboxWriteIndex >= 0))
    return differsIn('stub') ? 'idempotency-key' : 'new-id';
  if (isRequest)
    return baselineEffects.slice(0, 1).some((change) => writesDifferingPlace(change, context))
      ? 'repeated-request'
      : null;
  if (inboxWriteIndex < 0)
    return baselineEffects.some(({ kind }) => kind === 'commit-transaction') ? 'kafka-transaction' : 'no-inbox';
  const work = baselineEffects.findIndex((change) => writesAny(change, differingBusinessTables(context)));
  if (work >= 0 && work < inboxWriteIndex && faultKind !== 'twice') return 'marker-last';
  if (faultKind === 'twice' && work === inboxWriteIndex) return 'inbox-ignored';
  const held = firstFaultPoint(context.schedule)?.change;
  return faultKind === 'takeover' && held && writesAny(held, baselineSummary.inboxes) ? 'select-then-insert' : null;
}

function fixForLost(context: FixContext): SuggestedFix | null {
  const { finding, faultKind, isRequest, baselineEffects, appliedEffects, before, after } = context;
  if (finding.startsAtLatest) return 'starts-at-latest';
  if (faultKind === 'hold' && commitsOffsetInHold(after))
    return firstFaultPoint(context.schedule)?.change.kind === 'commit' ? 'auto-commit' : 'sends-in-background';
  const offset = appliedEffects.findIndex(isOffset);
  if (offset >= 0 && !isRequest && !appliedEffects.slice(0, offset).some(isCommit)) return 'offset-first';
  const commitsOffsetLater = sideEffectsIn(after).some(isOffset);
  const hasRetried = after.some((event) => event.kind === 'fault' && event.fault === 'error');
  if (!isRequest && commitsOffsetLater && hasRetried) return 'gives-up';
  if (appliedEffects.some(isCommit)) {
    const rest = baselineEffects.slice(appliedEffects.length).filter((change) => writesDifferingPlace(change, context));
    // If the relay marked its row after the failure, it did not mark too early. It ignored the failure.
    const isMarkedAfter = sideEffectsIn(after).some((change) => writesAny(change, context.baselineSummary.outboxes));
    if (rest.some(isCommit) && offset < 0) return isMarkedAfter && faultKind !== 'kill' ? null : 'marker-first';
    return rest.length > 0 && !rest.some(isCommit) && !usesOutbox(context) ? 'dual-write' : null;
  }
  const [success] = [...before, ...after].flatMap((event) =>
    event.kind === 'response' && isSuccess(event) ? event : [],
  );
  if (isRequest) {
    if (success) return success.isCommand ? 'command-ignores-error' : 'false-success';
    return null;
  }
  if (!commitsOffsetLater) return null;
  const exit = after.findIndex(({ kind }) => kind === 'exited');
  const isReadAgain = isRedelivered(context);
  if (!isReadAgain && exit >= 0 && !sideEffectsIn(after.slice(0, exit)).some(isOffset) && offset < 0)
    return 'starts-at-latest';
  // The record was redelivered, and the service skipped it without a COMMIT.
  if (context.baselineSummary.hasHelpers && isReadAgain) return 'marker-outside';
  return ['error', 'outage', 'lost-request', 'lost-reply'].includes(faultKind) ? 'skipped' : 'in-memory';
}

/** Whether the record that was last fetched before the fault is fetched again. */
function isRedelivered({ before, after }: FixContext): boolean {
  const fetches = (subset: readonly TimelineEvent[]) =>
    subset.flatMap((event) => (event.kind === 'fetched' ? event : []));
  const own = fetches(before).at(-1);
  return fetches(after).some(
    ({ topic, partition, offset }) =>
      !own || (topic === own.topic && partition === own.partition && offset <= own.offset),
  );
}

function fixForLostEvent(context: FixContext): SuggestedFix | null {
  const { finding, schedule, faultKind, baselineEffects, baselineSummary, appliedEffects, after } = context;
  const hitsSend = ['produce', 'call'].includes(firstFaultPoint(schedule)?.change.kind ?? '');
  if (!usesOutbox(context) && hitsSend && faultKind === 'hold' && commitsOffsetInHold(after))
    return 'sends-in-background';
  // Check whether the service moved on to its next side effect although the send failed.
  if (!usesOutbox(context))
    return hitsSend && !['kill', 'hold', 'sigterm'].includes(faultKind) && sideEffectsIn(after).length > 0
      ? 'skipped'
      : 'dual-write';
  const isMark = (change: SideEffect) =>
    isCommit(change) &&
    change.writes.some(({ table, kind }) => kind !== 'insert' && baselineSummary.outboxes.includes(table));
  const inOutbox = finding.differences.filter(
    ({ place }) => place.kind === 'table' && baselineSummary.outboxes.includes(place.name),
  );
  // The outbox row was never written, so it must be in a separate transaction.
  if (inOutbox.some(({ kind }) => kind === 'missing')) return fixForLost(context);
  if (inOutbox.length > 0) return [...appliedEffects, ...sideEffectsIn(after)].some(isMark) ? 'claim-stays' : null;
  const sentAt = baselineEffects.findLastIndex(({ kind }) => kind === 'produce' || kind === 'call');
  // A row that is inserted and deleted in the same transaction is meant for CDC. That delete is not a relay marking it
  // as sent.
  const isAdded = (change: SideEffect) =>
    isCommit(change) &&
    change.writes.some(({ table, kind }) => kind === 'insert' && baselineSummary.outboxes.includes(table));
  const lastMark = baselineEffects.findLastIndex((change) => isMark(change) && !isAdded(change));
  if (lastMark >= 0 && lastMark < sentAt) return 'marks-first';
  return hitsSend && sideEffectsIn(after).some(isMark) ? 'no-ack' : null;
}
