// Facts about a relay or a worker, which takes its work from a table or a replication slot.

import type { Difference } from '../../compare/difference.ts';
import type { SideEffect } from '../../model/schedule.ts';
import { externalTarget, isCommit, isSend, sideEffectsIn, writesAnyTable } from '../../model/side-effect.ts';
import { faultPointsOfInput, filledOutboxes } from '../../origin/operations.ts';
import { type CauseContext, eventsUntil, type Fact, hasEffect, isRestart } from '../cause-context.ts';

/**
 * Returns the outbox whose row holds the missing message. A service may send other messages directly, so the order of
 * the side effects is enough only if the input causes no other send.
 */
function findOutbox({ origin, effect, summary, lacksWork, timeline }: CauseContext): string | undefined {
  const target = effect && externalTarget(effect);
  if (origin?.operation.role !== 'relay' || !lacksWork || !target) return undefined;
  const outbox = origin.operation.source;
  const sends = faultPointsOfInput(origin.faultPoint.input, summary).filter(({ change }) => isSend(change));
  const isSender = summary.senders?.some((sender) => sender.outbox === outbox && sender.to === target);
  const isFilled = sideEffectsIn(timeline).some((commit) => filledOutboxes(commit, summary).includes(outbox));
  const isMissing = origin.differences.some(({ kind, sink }) => kind === 'missing' && sink.name === target);
  return isFilled && isMissing && (isSender || sends.length === 1) ? outbox : undefined;
}

/** Returns the outbox of the missing message, if its rows end as they do in the baseline. */
function findFinishedOutbox(context: CauseContext): string | undefined {
  const outbox = findOutbox(context);
  return context.finding?.differences.some(({ sink }) => sink.name === outbox) ? undefined : outbox;
}

/** A claim and a mark may be the same kind of commit, so only their number shows that a mark is missing. */
function lacksMarkAfterClaim({ earlierEffects, laterEffects, origin }: CauseContext): boolean {
  const mark = laterEffects.findLast(isCommit);
  return earlierEffects.some(isCommit) && mark !== undefined && origin !== null && origin.surplusOf(mark) < 0;
}

const lacksRelayedEvent = ({ role, isMissing, effect }: CauseContext): boolean =>
  role === 'relay' && isMissing && effect !== null && isSend(effect);

/** Whether an update before the fault gave the field this value, in the row that the difference is about. */
function wasSetBeforeFault({ before, result }: CauseContext, { sink, item }: Difference, field: string, value: string) {
  const columns = result.start?.tables.find(({ name }) => name === sink.name)?.columns ?? [];
  const index = columns.findIndex(({ name }) => name === field);
  return before
    .flatMap((event) => (event.kind === 'commit' ? event.rows : []))
    .filter((row) => row.table === sink.name && item.every(([, key]) => row.after?.includes(key)))
    .some((row) => row.before !== null && row.before[index] !== value && row.after?.[index] === value);
}

export const relayFacts = {
  markedBeforeSend(context) {
    const name = findFinishedOutbox(context);
    const { earlierEffects, laterEffects, events } = context;
    const mark = earlierEffects.findLast(isCommit);
    return name !== undefined && mark && !laterEffects.some(isCommit) && hasEffect(events, mark) && { name };
  },

  markedUnsent(context) {
    const name = findFinishedOutbox(context);
    const mark = context.laterEffects.findLast(isCommit);
    return name !== undefined && mark && hasEffect(context.after, mark) && !lacksMarkAfterClaim(context) && { name };
  },

  /** The unfinished row was updated, as a claim does. */
  updatedUnfinishedRow({ finding, timeline, lacksWork, result }) {
    const isUpdated = (name: string, key: readonly (readonly [string, string | null])[]) => {
      const values = key.map(([, value]) => value);
      const changes = timeline.flatMap((event) => (event.kind === 'commit' ? event.rows : []));
      return changes.some(
        ({ table, before, after }) => table === name && before && values.every((value) => after?.includes(value)),
      );
    };
    const row = finding?.differences.find(
      ({ kind, sink, item }) =>
        kind !== 'missing' && finding.pending?.includes(sink.name) && isUpdated(sink.name, item),
    );
    return lacksWork && result.schedule.workload.way !== 'stress' && row && { name: row.sink.name };
  },

  /** A row keeps a value that it got before the fault, and one of the baseline's commits to its table is missing. */
  keepsInterimValue(context) {
    const { finding, origin, result, isSerial } = context;
    if (!isSerial || !origin || finding?.diagnosis.name !== 'different') return false;
    if (result.outcome.kind === 'needs-restart' || finding.replay) return false;
    const missingEffects = faultPointsOfInput(origin.faultPoint.input, context.summary)
      .map(({ change }) => change)
      .filter((effect) => origin.surplusOf(effect) < 0);
    return finding.differences.flatMap((difference) => {
      const { name } = difference.sink;
      const effect = missingEffects.find((missing) => writesAnyTable(missing, [name]));
      if (difference.kind !== 'changed' || !effect) return [];
      return difference.fields.flatMap(({ field, found }) =>
        found !== null && wasSetBeforeFault(context, difference, field, found)
          ? { name, effect, values: [field, found] }
          : [],
      );
    })[0];
  },

  /** While one input's commit was delayed, a later one filled the outbox, and its message was sent. */
  committedAfterLaterRow(context) {
    const name = findOutbox(context);
    const [held, ...rest] = context.after;
    if (name === undefined || held?.kind !== 'fault' || held.fault !== 'held') return false;
    const fillsOutbox = (effect: SideEffect) => filledOutboxes(effect, context.summary).includes(name);
    const duringHold = eventsUntil(rest, ({ kind }) => kind === 'fault');
    const isOvertaken = sideEffectsIn(duringHold).some(fillsOutbox) && hasEffect(duringHold, context.effect);
    return fillsOutbox(held.change) && isOvertaken && { name };
  },

  marksRows: ({ origin, summary }) =>
    origin?.operation.faultPoints.some(({ change }) => writesAnyTable(change, summary.outboxes)),

  confirmedUnsent(context) {
    const { events } = context;
    const sinceDecoded = events.slice(eventsUntil(events, ({ kind }) => kind === 'decoded').length);
    const isConfirmed = eventsUntil(sinceDecoded, isRestart).some(({ kind }) => kind === 'confirm');
    return lacksRelayedEvent(context) && isConfirmed;
  },

  notDecodedAfterRestart(context) {
    const { after, summary } = context;
    const sinceRestart = after.slice(eventsUntil(after, isRestart).length);
    const readsSlot = summary.faultPoints.some(({ change }) => change.kind === 'confirm');
    const hasDecoded = sinceRestart.some(({ kind }) => kind === 'decoded');
    return readsSlot && lacksRelayedEvent(context) && sinceRestart.length > 0 && !hasDecoded;
  },

  /** The relay made the commit that precedes its send in the baseline, but neither the send nor the commit after it. */
  leftClaim(context) {
    const name = findOutbox(context);
    const isClaimed = context.earlierEffects.some((claim) => isCommit(claim) && hasEffect(context.events, claim));
    return name !== undefined && context.isSerial && isClaimed && lacksMarkAfterClaim(context) && { name };
  },
} satisfies Record<string, Fact>;
