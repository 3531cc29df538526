// Facts about a service that stops, and about where its consumers resume.

import { outOfRangePattern } from '../../model/consumer-fault.ts';
import { hasResumed } from '../../model/resumption.ts';
import { isPoison } from '../../model/schedule.ts';
import { isInput } from '../../model/side-effect.ts';
import type { TimelineEvent } from '../../model/timeline.ts';
import { isFaultEvent } from '../../model/timeline.ts';
import { crashLoopExits } from '../../model/timing.ts';
import { findCarriedInputs } from '../../origin/difference-inputs.ts';
import { outcomeName } from '../../verdict/severity.ts';
import { type CauseContext, eventsUntil, type Fact, isRestart } from '../cause-context.ts';

const uniqueViolation = '23505';

function findStuckDiagnosis({ finding }: CauseContext) {
  return finding?.diagnosis.name === 'stuck' ? finding.diagnosis : undefined;
}

function findPoisonHandling({ result: { outcome } }: CauseContext) {
  return outcome.kind === 'poison' && !outcome.isAccepted ? outcome.poisonHandling.name : undefined;
}

/** Returns the jump past a record, if it is the finding itself or belongs to the consumer whose work is missing. */
function findJump(context: CauseContext) {
  const { outcome } = context.result;
  if (outcome.kind === 'policy') return outcome.warning.name === 'skips-records' ? outcome.warning.jump : undefined;
  const jump = context.lacksWork ? context.finding?.skipped : undefined;
  if (!jump || !context.origin) return jump;
  return context.record?.topic === jump.topic && context.isOwnGroup(jump.group, jump.topic) ? jump : undefined;
}

/** Whether work is lost that is not the bad input's own. A malformed record has no work of its own. */
function lacksWorkOfOtherInput({ finding, result, service }: CauseContext): boolean {
  const [fault] = result.schedule.faults;
  if (!isPoison(fault) || finding?.diagnosis.name !== 'lost') return false;
  return finding.differences.some((difference) => {
    const inputs = findCarriedInputs(difference, service);
    const isOwn = fault.kind === 'refusal' && inputs.length === 1 && inputs[0] === fault.input;
    return !isOwn && difference.kind !== 'extra';
  });
}

/** Whether the input's work is only rows, and the service committed them all. Then something removed them later. */
function hasCommittedAll({ timeline, summary }: CauseContext, input: number): boolean {
  const effects = summary.effects?.[input];
  if (!effects || effects.events.length + effects.calls.length > 0) return false;
  const sentAt = timeline.findIndex((event) => event.kind === 'input' && event.index === input);
  const events = eventsUntil(timeline.slice(sentAt + 1), ({ kind }) => kind === 'input');
  const rows = events.flatMap((event) => (event.kind === 'commit' ? event.rows : []));
  return effects.rows.every(({ table, count }) => rows.filter((row) => row.table === table).length >= count);
}

/** Whether the service stopped, and afterwards never fetched the record that this input appended. */
function isUnreadAfterStop({ timeline, isStop }: CauseContext, input: number): boolean {
  const isInputEvent = ({ kind }: TimelineEvent) => kind === 'input';
  const sentAt = timeline.findIndex((event) => event.kind === 'input' && event.index === input);
  const [record] = eventsUntil(timeline.slice(sentAt + 1), isInputEvent).flatMap((event) =>
    event.kind === 'broker' && event.event.kind === 'batch-appended' && isInput(event.event) ? event.event : [],
  );
  const stoppedAt = timeline.findIndex(isStop);
  if (sentAt < 0 || stoppedAt < 0 || !record) return false;
  const { topic, partition, batch } = record;
  const isRead = (event: TimelineEvent) =>
    event.kind === 'fetched' &&
    event.topic === topic &&
    event.partition === partition &&
    event.start <= batch.baseOffset &&
    batch.baseOffset <= event.offset;
  return !timeline.slice(stoppedAt).some(isRead);
}

export const stallFacts = {
  /** No group reads the topic of a lost input, and a restart did not bring its record back. */
  unreadWithoutGroup(context) {
    const { service, summary, lacksWork, missingInputs } = context;
    if (!lacksWork || service.elsewhere.offsets) return false;
    return missingInputs.flatMap((index) => {
      const input = service.input[index];
      if (input?.kind !== 'send' || summary.groups.some(({ topics }) => topics.includes(input.topic))) return [];
      const isUnread = isUnreadAfterStop(context, index) && !hasCommittedAll(context, index);
      return isUnread ? { name: input.topic, number: index + 1 } : [];
    })[0];
  },
  /** The timeline ends with exits of one process, and it got neither a record nor a fault between them. */
  exitsAtEveryStart(context) {
    const { timeline, finding, result } = context;
    const lastInterruption = timeline.findLastIndex(
      (event) => isFaultEvent(event) || event.kind === 'fetched' || event.kind === 'decoded',
    );
    const exits = timeline
      .slice(lastInterruption + 1)
      .flatMap((event) => (event.kind === 'exited' ? event.process : []));
    const name = exits.find((process) => exits.filter((other) => other === process).length >= crashLoopExits - 1);
    const isDuplicated = finding?.diagnosis.name === 'duplicated';
    return !isDuplicated && result.outcome.kind !== 'needs-restart' && name !== undefined && { name };
  },

  neverReady: (context) =>
    findStuckDiagnosis(context)?.how === 'no-start' && !context.timeline.some(({ kind }) => kind === 'exited'),

  logsOutOfRange({ result: { outcome }, finding }) {
    const log = outcome.kind === 'policy' && 'log' in outcome.warning ? outcome.warning.log : finding?.log;
    return log?.some((line) => outOfRangePattern.test(line));
  },

  keepsRewriting(context) {
    const diagnosis = findStuckDiagnosis(context);
    return diagnosis?.how === 'rewrites' && { name: diagnosis.table };
  },

  stoppedReading: (context) => findStuckDiagnosis(context)?.how === 'not-resumed',

  /** A group that never commits may keep its position elsewhere, so only a record-level jump counts for it. */
  resumedWithoutOffset(context) {
    const { finding, record, after, laterEffects, earlierEffects } = context;
    const jump = findJump(context);
    if (jump) return jump.committed === null && { name: jump.topic };
    const commitsOffsets = [...earlierEffects, ...laterEffects].some(({ kind }) => kind === 'offset-commit');
    const firstLife = eventsUntil(after, context.isStop);
    const isAcknowledged = [...context.before, ...firstLife].some(context.acknowledgesRecord);
    const isReadAgain = context.fetchDistances(after.slice(firstLife.length)).includes(0);
    const hasStopped = firstLife.length < after.length;
    const isShown =
      context.lacksWork && finding?.startsAtLatest && commitsOffsets && hasStopped && !isAcknowledged && !isReadAgain;
    return isShown && record && { name: record.topic };
  },

  resumedPastOffset(context) {
    const jump = findJump(context);
    return jump && jump.committed !== null && { name: jump.topic };
  },

  resumedAtEnd({ result, lacksWork, timeline }) {
    const [fault] = result.schedule.faults;
    return fault?.kind === 'retention' && lacksWork && !hasResumed(timeline, fault.topic) && { name: fault.topic };
  },

  /** The service had moved on to later work before it was stopped, so where it resumed did not cause the loss. */
  readLaterRecordFirst(context) {
    const firstLife = eventsUntil(context.after, (event) => context.isStop(event) || isRestart(event));
    return context.isSerial && context.fetchDistances(firstLife).some((distance) => distance > 0);
  },

  needsRestart: ({ result }) => result.outcome.kind === 'needs-restart',

  readAgainAfterRestart(context) {
    const { after, timeline, result } = context;
    const beforeRestart = eventsUntil(timeline, isRestart);
    const hasDelivery = (events: typeof timeline) => context.fetchDistances(events).some((distance) => distance >= 0);
    const sinceRestart = after.slice(eventsUntil(after, isRestart).length);
    return result.outcome.kind === 'needs-restart' && hasDelivery(beforeRestart) && hasDelivery(sinceRestart);
  },

  /** A fetch reports only its last offset, so this looks at all topics: nothing differs that would name one. */
  gotInputAgain({ timeline, after }) {
    const positions = timeline.flatMap((event) =>
      event.kind === 'fetched' ? `${event.topic} ${event.partition} ${event.offset}` : [],
    );
    return (
      after.some((event) => event.kind === 'input' && event.isRepeat) || new Set(positions).size < positions.length
    );
  },

  keepsViolatingUniqueKey(context) {
    const failure = findStuckDiagnosis(context) && context.finding?.repeatedFailure;
    return failure?.kind === 'statement' && failure.code === uniqueViolation && { failure };
  },

  blocked: (context) => findPoisonHandling(context) === 'blocks',
  dropped: (context) => findPoisonHandling(context) === 'drops' || outcomeName(context.result) === 'drops-refused',

  otherRecordsLost: lacksWorkOfOtherInput,
  otherInputsLost: lacksWorkOfOtherInput,

  laterRecordHasSameKey({ result, service }) {
    const [fault] = result.schedule.faults;
    if (fault?.kind !== 'refusal') return false;
    const [poison, ...laterRecords] = service.input.slice(fault.input).filter((input) => input.kind === 'send');
    return laterRecords.some(({ topic, key }) => key !== null && key === poison?.key && topic === poison.topic);
  },
} satisfies Record<string, Fact>;
