// Facts about the fault, and about the operation that it hit.

import { firstFaultPoint, isPoison, isRefusedSend, kafkaErrors } from '../../model/schedule.ts';
import { isCommit, isSameSideEffect, isSend } from '../../model/side-effect.ts';
import { referencedTables } from '../../model/statement.ts';
import { isTimeout, type TimelineEvent } from '../../model/timeline.ts';
import { type CauseContext, type Details, eventsUntil, type Fact, hasEffect, isError } from '../cause-context.ts';

/** Returns the errors that kept the side effect that went wrong from being applied. */
export function listFailedAttempts({ after, effect, origin }: CauseContext): TimelineEvent[] {
  const tables = effect?.kind === 'commit' ? effect.writes.map(({ table }) => table) : [];
  return after.filter((event) => {
    if (event.kind === 'statement-fault') return referencedTables(event.shape ?? '', tables).length > 0;
    const isNotApplied = event.kind === 'fault' && (event.fault === 'error' || event.fault === 'lost-request');
    return origin !== null && isNotApplied && isSameSideEffect(event.change, effect);
  });
}

/** Returns the fetch of the record, if PostgreSQL was down at that time, and the missing work is a write. */
export function findReadDuringOutage(context: CauseContext): TimelineEvent | undefined {
  const [fault, ...rest] = context.after;
  const isOutage = fault?.kind === 'server' && fault.server === 'postgres' && fault.what === 'away';
  const duringOutage =
    isOutage && context.effect?.kind === 'commit' ? eventsUntil(rest, ({ kind }) => kind === 'server') : [];
  return duringOutage.find((event) => context.fetchDistances([event]).some((distance) => distance >= 0));
}

/** Returns the events while the side effect that went wrong was held, or null if it was not held. */
export function eventsDuringHold({ after: [first, ...rest], effect }: CauseContext): readonly TimelineEvent[] | null {
  if (first?.kind !== 'fault' || first.fault !== 'held' || !isSameSideEffect(first.change, effect)) return null;
  return eventsUntil(rest, (event) => ['fault', 'service', 'exited'].includes(event.kind) && !isTimeout(event));
}

const statementOf = (event: TimelineEvent | undefined): string | undefined =>
  event && 'shape' in event ? (event.shape ?? undefined) : undefined;

/** Names what the fault hit: a statement, or else the side effect that went wrong, with the path of a call. */
function describeFaulted({ effect, result }: CauseContext, fault: TimelineEvent | undefined): Details | null {
  const statement = statementOf(fault);
  if (statement !== undefined) return { statement };
  const target = firstFaultPoint(result.schedule)?.change;
  return effect && { effect: target && isSameSideEffect(target, effect) ? target : effect };
}

const hasPoison = ({ result }: CauseContext): boolean => isPoison(result.schedule.faults[0]);

/** Names the request that failed last, and counts how often it failed. */
function describeLastFailure(context: CauseContext) {
  const attempts = hasPoison(context) ? [] : listFailedAttempts(context);
  const last = attempts.at(-1);
  const faulted = last && describeFaulted(context, last);
  const number = attempts.filter((attempt) => statementOf(attempt) === statementOf(last)).length;
  return faulted && { ...faulted, number };
}

export const faultFacts = {
  inConsumer: ({ role }) => role === 'consumer',
  inRequest: ({ role }) => role === 'request',
  inRelay: ({ role }) => role === 'relay',
  isWrite: ({ effect }) => effect !== null && isCommit(effect),
  isSend: ({ effect }) => effect !== null && isSend(effect),
  poisonRecord: hasPoison,
  refusedSend({ result: { schedule } }) {
    const [fault] = schedule.faults;
    return isRefusedSend(fault) && { effect: fault.send };
  },
  timedOut({ after }) {
    const timeout = after.find(isTimeout);
    return timeout?.kind === 'fault' && { effect: timeout.change };
  },
  rateLimited: ({ result }) =>
    result.schedule.faults.some((fault) => 'answer' in fault && fault.answer === 'rate-limit'),
  secondFault: ({ result }) => result.schedule.faults.length > 1,

  failedOnce(context) {
    const failure = describeLastFailure(context);
    return failure?.number === 1 && failure;
  },
  failedRepeatedly(context) {
    const failure = describeLastFailure(context);
    return failure && failure.number > 1 && failure;
  },
  readDuringOutage: (context) => findReadDuringOutage(context) !== undefined,
  delayed: (context) => eventsDuringHold(context) && describeFaulted(context, context.after[0]),
  temporaryError(context) {
    if (hasPoison(context) || !context.after.some(isError)) return false;
    const name = kafkaErrors.notRetriable;
    return context.after.some((event) => 'code' in event && event.code === name) ? { name } : true;
  },
  serverRestarted: ({ after }) => after.some((event) => event.kind === 'server' && event.what === 'back'),
  streamDropped: ({ after }) => after.some((event) => event.kind === 'server' && event.what === 'silent'),
  fetchFailed: ({ after }) => after.some(({ kind }) => kind === 'fetch-fault'),
  offsetExpired: ({ result: { schedule } }) =>
    schedule.faults.some((fault) => fault.kind === 'retention' && fault.startupTopic === undefined),
  topicEmptiedAtStart({ result: { schedule } }) {
    const [fault] = schedule.faults;
    return fault?.kind === 'retention' && fault.startupTopic !== undefined && { name: fault.startupTopic };
  },
  terminated: ({ faultKind }) => faultKind === 'sigterm',
  rebalanced: ({ faultKind }) => faultKind === 'join' || faultKind === 'leave',
  longBacklog: ({ result }) => result.schedule.workload.way === 'long-backlog',

  /** Nothing fails: inputs only wait in a backlog, or arrive while another one is delayed. */
  overlapped({ result: { schedule }, isSerial, timeline }) {
    const isOnlyDelayed = schedule.faults.every(({ kind }) => kind === 'delay' || kind === 'stall');
    return (
      !isSerial &&
      schedule.workload.way !== 'stress' &&
      isOnlyDelayed &&
      !timeline.some((event) => event.kind === 'exited' || isTimeout(event))
    );
  },

  /** The second fault hit a write that only follows a failure, such as a dead letter. */
  recoveryWriteFailed({ result, summary, after }) {
    const [, second] = result.schedule.faults;
    if (second?.kind !== 'error') return false;
    const effect = second.faultPoint.change;
    const isInBaseline = summary.faultPoints.some(({ change }) => isSameSideEffect(change, effect));
    const hasFailed = after.some((event) => event.kind === 'fault' && isSameSideEffect(event.change, effect));
    return hasFailed && !isInBaseline && !hasEffect(after, effect) && { effect };
  },

  awaitingResponse: ({ role, before }) => role === 'request' && !before.some(({ kind }) => kind === 'response'),

  /** The input was stored and acknowledged before the fault, and a later commit finishes it: a worker does the rest. */
  inBackground({ before, earlierEffects, laterEffects, effect, acknowledgesRecord }) {
    const untilAcknowledged = eventsUntil(before, (event) => event.kind === 'response' || acknowledgesRecord(event));
    const isStored = earlierEffects.some((earlier) => isCommit(earlier) && hasEffect(untilAcknowledged, earlier));
    const isFinishedByCommit = effect !== null && [effect, ...laterEffects].some(isCommit);
    return untilAcknowledged.length < before.length && isStored && isFinishedByCommit;
  },
} satisfies Record<string, Fact>;
