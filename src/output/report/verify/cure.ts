// Infers the likely bug behind a finding. Each suggestion needs evidence in the timeline, because a wrong one is worse
// than none.

import { changeOf } from '../../../verify/change.js';
import { isSuccess } from '../../../verify/harness/reply.js';
import type { CleanRun, Finding, Happening, Played } from '../../../verify/result.js';
import { type Fault, type LastingChange, overlaps, type Schedule, siteOf } from '../../../verify/schedule.js';
import type { Cure } from './cure-lessons.js';
import { originOf } from './origin.js';
import { aroundFault, commitsOffsetInHold, isSameChange, ownerOf } from './phrases.js';
import type { Subject } from './view.js';

interface Case {
  readonly finding: Finding;
  readonly schedule: Schedule;
  /** The kind of the first fault. Faults that look the same to the service count as one kind. */
  readonly how: Fault['kind'] | Schedule['feed']['way'];
  readonly clean: CleanRun;
  /** Whether the fault hit the handling of a request, rather than the consumer of that request's event. */
  readonly isRequest: boolean;
  /** The side effects of the faulted input in the baseline. */
  readonly usual: readonly LastingChange[];
  /** The side effects that were applied before the fault. */
  readonly lasted: readonly LastingChange[];
  readonly before: readonly Happening[];
  readonly after: readonly Happening[];
}

/** Returns null if the timeline matches no known bug pattern. */
export function cureOf(
  { schedule, happenings, outcome }: Played,
  finding: Finding,
  whole: CleanRun,
  { service }: Subject,
): Cure | null {
  const origin = originOf(finding, whole, service);
  const clean = origin?.clean ?? whole;
  const isOwn = (change: LastingChange | null) => !change || !origin?.isForeign(change);
  const { input, ...around } = aroundFault(schedule, happenings, finding.input);
  const [before = [], after = []] = [around.before, around.after].map((some) =>
    some.filter((each) => isOwn(changeOf(each))),
  );
  // The difference appeared before the fault, so the timeline says nothing about its cause.
  if (before.length === 0 && after.length === 0) return null;
  if (outcome.kind === 'needs-restart') return ofNeededRestart(schedule);
  const usual = clean.sites.flatMap((site) => (site.input === input && isOwn(site.change) ? site.change : []));
  const isDownstream = origin?.isDownstream ?? differsDownstream(finding, usual, clean);
  const isRequest = (service.input[input]?.kind ?? 'send') !== 'send' && !isDownstream;
  const first = schedule.faults[0]?.kind ?? schedule.feed.way;
  const how = first === 'statement' || first === 'server-restart' ? 'error' : first === 'kill-process' ? 'kill' : first;
  const lasted = overlaps(schedule.feed) ? lastedInBacklog(schedule, usual, before) : changesIn(before);
  const found: Case = { finding, schedule, how, clean, isRequest, usual, lasted, before, after };
  const { diagnosis } = finding;
  if (diagnosis.name === 'interleaved') return null;
  if (losesWithoutAcks(found)) return 'acks-0';
  if (diagnosis.name === 'doubled' && holdsWorker(found)) return 'unlocked-worker';
  if (how === 'garbage' || how === 'refusal') return diagnosis.name === 'doubled' ? ofDoubled(found) : 'poison-spreads';
  if (schedule.kind === 'recovery' && diagnosis.name !== 'parked') return ofRecovery(found);
  const { feed } = schedule;
  const owners =
    overlaps(feed) && feed.way === 'backlog' ? happenings.flatMap((each) => ownerOf(each, feed, service) ?? []) : [];
  const firsts = [...new Set(owners)];
  if (diagnosis.name === 'different' && firsts.some((owner, at) => owner < (firsts[at - 1] ?? 0))) return 'unordered';
  // The inbox has every record, so the fault did not lose any.
  const isAllHandled = clean.inboxes.length > 0 && finding.differences.every(({ kind }) => kind === 'changed');
  if (how === 'delay' || how === 'backlog' || (overlaps(schedule.feed) && diagnosis.name === 'lost' && isAllHandled))
    return ofOverlap(found);
  const isMissing = diagnosis.name === 'lost' || diagnosis.name === 'half-done';
  if (isMissing && losesInSlot(found)) return ofSlot(found);
  if (isMissing && !finding.startsAtLatest && (how === 'sigterm' || how === 'join' || how === 'leave')) {
    const isAcknowledged = changesIn(after).some(isOffset) && !lasted.some(isOffset) && !isRequest;
    if (isAcknowledged && diagnosis.name === 'lost') return how === 'sigterm' ? 'shutdown' : 'revoked';
    if (how !== 'sigterm') return null;
  }
  switch (diagnosis.name) {
    case 'doubled':
      return ofDoubled(found);
    case 'lost':
      return ofLost(found);
    case 'half-done':
      if (diagnosis.event === 'lost') return ofLostEvent(found);
      if (finding.hasReadAborted) return 'read-uncommitted';
      if (isDownstream) return ofLost({ ...found, lasted: [] });
      return usesOutbox(found) ? null : 'dual-write';
    case 'parked':
      return 'parked';
    case 'reordered':
      return usesOutbox(found) ? 'overtakes' : null;
    case 'stuck':
      if (diagnosis.how === 'no-start') return 'leftover';
      return found.lasted.some(isCommit) || how === 'takeover' ? 'fails-on-repeat' : 'never-recovers';
    case 'different':
      return ['error', 'outage', 'lost-request'].includes(how) ? 'took-for-refusal' : 'not-repeatable';
  }
}

/** Whether the fault hit a produce request or the broker, and only records produced with acks=0 are missing. */
function losesWithoutAcks({ schedule, finding, clean }: Case): boolean {
  const isUnacked = (name: string) => clean.hints.some((hint) => hint.kind === 'no-acks' && hint.topic === name);
  const meetsKafka = siteOf(schedule)?.change.kind === 'produce' || schedule.id === 'restart-kafka';
  const isLost = finding.differences.every(({ kind, place }) => kind === 'missing' && isUnacked(place.name));
  return meetsKafka && finding.differences.length > 0 && isLost;
}

/** Whether the relay reads a replication slot, and the transaction committed but its event is missing. */
function losesInSlot({ finding: { differences }, usual, clean }: Case): boolean {
  const written = usual.find(isCommit)?.writes.map(({ table }) => table) ?? [];
  return (
    clean.sites.some(({ change }) => change.kind === 'confirm') &&
    differences.some(({ kind, place }) => kind === 'missing' && place.kind !== 'table') &&
    !differences.some(({ place }) => place.kind === 'table' && written.includes(place.name))
  );
}

/**
 * Distinguishes a relay that confirms before publishing from one that resumes too far ahead and confirms changes that
 * it never received.
 */
function ofSlot({ lasted, after }: Case): Cure | null {
  const restart = after.findIndex((each) => each.kind === 'service' && each.what === 'restarted');
  const early = [...lasted, ...changesIn(restart < 0 ? after : after.slice(0, restart))];
  if (early.some(({ kind }) => kind === 'confirm')) return 'confirms-first';
  return restart >= 0 && !after.slice(restart).some(({ kind }) => kind === 'decoded') ? 'starts-ahead' : null;
}

/** Whether two instances are running, and the held COMMIT marks an inbox row inserted by an earlier commit. */
function holdsWorker({ schedule, how, clean }: Case): boolean {
  const change = siteOf(schedule)?.change;
  const hasCopies = how === 'takeover' || how === 'join' || (overlaps(schedule.feed) && schedule.feed.copies === 2);
  const writes = change?.kind === 'commit' ? change.writes : [];
  return hasCopies && writes.some(({ table, kind }) => kind !== 'insert' && clean.inboxes.includes(table));
}

function ofNeededRestart({ kind, faults: [first] }: Schedule): Cure | null {
  if (first?.kind === 'server-restart' && first.isSilent) return 'silent-stream';
  if (kind === 'restart') return 'no-reconnect';
  if (kind === 'race' || (kind === 'backlog' && !first)) return 'missed-wake-up';
  return kind === 'rebalance' || kind === 'process' ? null : 'stops-trying';
}

/** Suggests a fix for how a poison record was handled. Returns null if that handling is intended. */
export function cureOfFate({ schedule, outcome }: Played): Cure | null {
  if (outcome.kind !== 'poison' || outcome.isMeant) return null;
  if (outcome.fate.name === 'blocks') return 'poison-blocks';
  return schedule.kind === 'recovery' ? 'dead-letter-write' : 'poison-drops';
}

/** A backlog mixes the side effects of several inputs, so use the baseline to find those of the faulted input. */
function lastedInBacklog(
  schedule: Schedule,
  usual: readonly LastingChange[],
  before: readonly Happening[],
): LastingChange[] {
  const at = usual.findIndex((change) => isSameChange(change, siteOf(schedule)?.change ?? null));
  const own = usual.slice(0, Math.max(0, at + Number(schedule.faults[0]?.kind === 'kill')));
  return own.filter((change) => changesIn(before).some((each) => isSameChange(each, change)));
}

/** Suggests a fix for a finding caused by overlapping inputs alone, without any failure. */
function ofOverlap(found: Case): Cure | null {
  const { finding, clean, how } = found;
  const { diagnosis, differences } = finding;
  if (diagnosis.name === 'reordered') return 'unordered';
  if (diagnosis.name === 'stuck' || diagnosis.name === 'parked') return null;
  const inTables = differences.filter(({ place }) => place.kind === 'table' && !clean.outboxes.includes(place.name));
  const lacksRow = differences.some(({ place, kind }) => place.kind === 'table' && kind === 'missing');
  if (diagnosis.name === 'half-done' && diagnosis.event === 'lost' && !lacksRow)
    return usesOutbox(found) && how === 'delay' ? 'cursor' : null;
  if (inTables.length > 0 && inTables.every(({ kind }) => kind === 'changed')) return 'lost-update';
  return how === 'delay' && differences.some(({ place, kind }) => place.kind === 'table' && kind === 'extra')
    ? 'check-then-act'
    : null;
}

function ofRecovery({ schedule, finding: { diagnosis }, clean }: Case): Cure | null {
  const second = schedule.faults[1];
  if (!second || !('site' in second) || (diagnosis.name !== 'lost' && diagnosis.name !== 'half-done')) return null;
  if (writesAny(second.site.change, clean.outboxes)) return 'claim-stays';
  return second.kind === 'error' ? 'dead-letter-write' : null;
}

const isCommit = (change: LastingChange) => change.kind === 'commit';
const isOffset = ({ kind }: LastingChange) => kind === 'offset-commit' || kind === 'commit-transaction';
const changesIn = (happenings: readonly Happening[]): LastingChange[] =>
  happenings.flatMap((each) => changeOf(each) ?? []);
const writesAny = (change: LastingChange, tables: readonly string[]) =>
  isCommit(change) && change.writes.some(({ table }) => tables.includes(table));
const usesOutbox = ({ usual, clean }: Case) => usual.some((change) => writesAny(change, clean.outboxes));

/** Returns the tables that differ, excluding inboxes. */
function tablesOfWork({ finding, clean }: Case): string[] {
  return finding.differences.flatMap(({ place }) =>
    place.kind === 'table' && !clean.inboxes.includes(place.name) ? place.name : [],
  );
}

function makesDifference(change: LastingChange, found: Case): boolean {
  const name = change.kind === 'call' ? change.stub : change.kind === 'produce' ? change.topic : null;
  return writesAny(change, tablesOfWork(found)) || found.finding.differences.some(({ place }) => place.name === name);
}

/**
 * Whether the difference arises where the service consumes its own event: the tables of the input's first commit are
 * correct.
 */
function differsDownstream({ differences }: Finding, usual: readonly LastingChange[], { groups }: CleanRun): boolean {
  const isRead = (change: LastingChange) =>
    change.kind === 'produce' && groups.some(({ topics }) => topics.includes(change.topic));
  const first = usual.find(isCommit)?.writes.map(({ table }) => table) ?? [];
  return usual.some(isRead) && differences.every(({ place }) => place.kind === 'table' && !first.includes(place.name));
}

function ofDoubled(found: Case): Cure | null {
  const { finding, how, isRequest, usual, clean } = found;
  const differsIn = (kind: string) => finding.differences.some(({ place }) => place.kind === kind);
  const marker = usual.findIndex((change) => writesAny(change, clean.inboxes));
  if (!differsIn('table') && (how !== 'twice' || marker >= 0)) return differsIn('stub') ? 'idempotency-key' : 'new-id';
  if (isRequest) return usual.slice(0, 1).some((change) => makesDifference(change, found)) ? 'repeated-request' : null;
  if (marker < 0) return usual.some(({ kind }) => kind === 'commit-transaction') ? 'kafka-transaction' : 'no-inbox';
  const work = usual.findIndex((change) => writesAny(change, tablesOfWork(found)));
  if (work >= 0 && work < marker && how !== 'twice') return 'marker-last';
  if (how === 'twice' && work === marker) return 'inbox-ignored';
  const held = siteOf(found.schedule)?.change;
  return how === 'takeover' && held && writesAny(held, clean.inboxes) ? 'select-then-insert' : null;
}

function ofLost(found: Case): Cure | null {
  const { finding, how, isRequest, usual, lasted, before, after } = found;
  if (finding.startsAtLatest) return 'starts-at-latest';
  if (how === 'hold' && commitsOffsetInHold(after))
    return siteOf(found.schedule)?.change.kind === 'commit' ? 'auto-commit' : 'sends-in-background';
  const offset = lasted.findIndex(isOffset);
  if (offset >= 0 && !isRequest && !lasted.slice(0, offset).some(isCommit)) return 'offset-first';
  const goesOn = changesIn(after).some(isOffset);
  const hasRetried = after.some((each) => each.kind === 'fault' && each.fault === 'error');
  if (!isRequest && goesOn && hasRetried) return 'gives-up';
  if (lasted.some(isCommit)) {
    const rest = usual.slice(lasted.length).filter((change) => makesDifference(change, found));
    // If the relay marked its row after the failure, it did not mark too early. It ignored the failure.
    const isMarkedAfter = changesIn(after).some((change) => writesAny(change, found.clean.outboxes));
    if (rest.some(isCommit) && offset < 0) return isMarkedAfter && how !== 'kill' ? null : 'marker-first';
    return rest.length > 0 && !rest.some(isCommit) && !usesOutbox(found) ? 'dual-write' : null;
  }
  const [success] = [...before, ...after].flatMap((each) => (each.kind === 'response' && isSuccess(each) ? each : []));
  if (isRequest) return success ? (success.isCommand ? 'command-ignores-error' : 'false-success') : null;
  if (!goesOn) return null;
  const exit = after.findIndex(({ kind }) => kind === 'exited');
  const isReadAgain = readsAgain(found);
  if (!isReadAgain && exit >= 0 && !changesIn(after.slice(0, exit)).some(isOffset) && offset < 0)
    return 'starts-at-latest';
  // The record was redelivered, and the service skipped it without a COMMIT.
  if (found.clean.hasHelpers && isReadAgain) return 'marker-outside';
  return ['error', 'outage', 'lost-request', 'lost-reply'].includes(how) ? 'skipped' : 'in-memory';
}

/** Whether the record that was last fetched before the fault is fetched again. */
function readsAgain({ before, after }: Case): boolean {
  const fetches = (some: readonly Happening[]) => some.flatMap((each) => (each.kind === 'fetched' ? each : []));
  const own = fetches(before).at(-1);
  return fetches(after).some(
    ({ topic, partition, offset }) =>
      !own || (topic === own.topic && partition === own.partition && offset <= own.offset),
  );
}

function ofLostEvent(found: Case): Cure | null {
  const { finding, schedule, how, usual, clean, lasted, after } = found;
  const hitsSend = ['produce', 'call'].includes(siteOf(schedule)?.change.kind ?? '');
  if (!usesOutbox(found) && hitsSend && how === 'hold' && commitsOffsetInHold(after)) return 'sends-in-background';
  // Check whether the service moved on to its next side effect although the send failed.
  if (!usesOutbox(found))
    return hitsSend && !['kill', 'hold', 'sigterm'].includes(how) && changesIn(after).length > 0
      ? 'skipped'
      : 'dual-write';
  const isMark = (change: LastingChange) =>
    isCommit(change) && change.writes.some(({ table, kind }) => kind !== 'insert' && clean.outboxes.includes(table));
  const inOutbox = finding.differences.filter(
    ({ place }) => place.kind === 'table' && clean.outboxes.includes(place.name),
  );
  // The outbox row was never written, so it must be in a separate transaction.
  if (inOutbox.some(({ kind }) => kind === 'missing')) return ofLost(found);
  if (inOutbox.length > 0) return [...lasted, ...changesIn(after)].some(isMark) ? 'claim-stays' : null;
  const sentAt = usual.findLastIndex(({ kind }) => kind === 'produce' || kind === 'call');
  // A row that is inserted and deleted in the same transaction is meant for CDC. That delete is not a relay marking it
  // as sent.
  const isAdded = (change: LastingChange) =>
    isCommit(change) && change.writes.some(({ table, kind }) => kind === 'insert' && clean.outboxes.includes(table));
  const lastMark = usual.findLastIndex((change) => isMark(change) && !isAdded(change));
  if (lastMark >= 0 && lastMark < sentAt) return 'marks-first';
  return hitsSend && changesIn(after).some(isMark) ? 'no-ack' : null;
}
