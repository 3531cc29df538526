// Converts Kafka transaction, pause, compaction and replication events to moments.

import { TRANSACTION_OPERATIONS } from '../../../common/model/names.ts';
import { quoteBlank } from '../../../common/text/visible.ts';
import type { Wording } from '../../messages/wordings.ts';
import { brokerId } from '../../picture/nodes.ts';
import type { ClockAdvanced, OperationDone, TraceEvent } from '../../trace/event.ts';
import type { PauseChanged } from '../../trace/group-event.ts';
import { inSyncBrokers, type LogCompacted, type ReplicasChanged } from '../../trace/log-event.ts';
import type { OffsetCommitted, RecordAppended } from '../../trace/store-event.ts';
import type { MarkerAppended, OffsetPending, TransactionChanged } from '../../trace/transaction-event.ts';
import type { Formatter } from '../formatter.ts';
import type { Line, Moment, StepContext } from './moment.ts';
import { logName, partitionNote, recordList, truncatedList } from './places.ts';

type CausedEvent = Exclude<TraceEvent, OperationDone | ClockAdvanced>;
type Messages = Wording['kafka'];

function kafkaMoment(
  event: TraceEvent,
  actor: string,
  label: keyof Messages['labels'],
  tone: Line['tone'],
  write: (words: Messages, format: Formatter) => string | readonly string[],
): Moment {
  const texts = (format: Formatter) => [write(format.wording.kafka, format)].flat();
  return {
    kind: 'background',
    event,
    actor,
    label: ({ wording }) => wording.kafka.labels[label],
    sentences: texts,
    brief: (format) => texts(format).map((text) => ({ text, tone })),
  };
}

/**
 * Describes a transaction state change. A producer's own begin, commit or abort is already reported by the step's
 * heading or operation.
 */
export function transactionMoment(event: TransactionChanged): Moment | null {
  const { transactionalId: id, state, cause, epoch, previous } = event;
  const owner = event.process ?? id;
  if (cause) return kafkaMoment(event, brokerId, 'aborted', 'warning', (words) => words.abortedBy[cause](owner));
  if (state !== 'ready') return null;
  return previous === undefined
    ? kafkaMoment(event, brokerId, 'epoch', 'quiet', (words) => words.registered(id, owner, epoch))
    : kafkaMoment(event, brokerId, 'epoch', 'warning', (words) =>
        words.registeredAndFenced(id, owner, epoch, previous),
      );
}

export function markerMoment(event: MarkerAppended, { world }: StepContext): Moment {
  return kafkaMoment(event, brokerId, 'marker', 'plain', (words, format) =>
    words.markerTakesOffset(event.outcome, event.offset, partitionNote(event, world, format)),
  );
}

/** Describes a record flushed at the end of a transaction. Such a record has no operation of its own in the step. */
export function flushMoment(event: RecordAppended, { world }: StepContext): Moment {
  return kafkaMoment(event, brokerId, 'offset', 'plain', (words, format) =>
    words.flushed(
      event.event === null ? null : quoteBlank(event.event),
      event.record.offset,
      partitionNote(event.record, world, format),
    ),
  );
}

export function transactionOffsetMoment(event: OffsetPending | OffsetCommitted, { world }: StepContext): Moment {
  const isPending = event.kind === 'offset-pending';
  return kafkaMoment(event, brokerId, 'offset', isPending ? 'quiet' : 'plain', (words, format) =>
    words[isPending ? 'offsetPending' : 'offsetCommitted'](
      event.group,
      event.offset,
      partitionNote(event, world, format),
    ),
  );
}

export function pauseMoment(event: PauseChanged): Moment | null {
  if (event.cause !== 'rebalance') return null;
  return kafkaMoment(event, event.process, 'unpaused', 'warning', (words) =>
    words.unpaused(event.process, event.topic),
  );
}

export function compactionMoment(event: LogCompacted, { world }: StepContext): Moment {
  return kafkaMoment(event, brokerId, 'compaction', 'plain', (words, format) =>
    [...new Set(event.causes)].map((cause) => {
      const offsets = event.offsets.filter((_, index) => event.causes[index] === cause);
      const removed =
        cause === 'marker'
          ? truncatedList(offsets, words.markerAt, format)
          : recordList(
              offsets.map((offset) => ({ ...event, offset })),
              world,
              format,
            );
      return words.compacts(logName(event, world, format, 'inside'), removed, cause, offsets.length);
    }),
  );
}

export function replicasMoment(event: ReplicasChanged, { scenario, world }: StepContext): Moment | null {
  const { change, leader, replicas } = event;
  if (change === 'progress') return null;
  const inSync = inSyncBrokers(event);
  const minInSync = Number(
    scenario.topics.find(({ name }) => name === event.topic)?.config['min.insync.replicas'] ?? 1,
  );
  const isFullyInSync = change === 'in-sync' && inSync.length === replicas.length;
  return kafkaMoment(event, brokerId, change, isFullyInSync ? 'quiet' : 'warning', (words, format) => {
    const name = logName(event, world, format, 'alone');
    if (leader === null) return words.offline(name);
    return [
      change === 'in-sync'
        ? words.inSync(name, inSync, replicas.length)
        : words[change === 'election' ? 'elected' : 'electedUnclean'](name, leader),
      ...(inSync.length < minInSync ? [words.belowMinimum(minInSync)] : []),
    ];
  });
}

/**
 * Maps each transactional call to the broker events that it caused, so that they can be reported with the call. In the
 * trace, these events precede the call.
 */
export function groupBrokerEventsByCall(
  events: readonly TraceEvent[],
): ReadonlyMap<OperationDone, readonly CausedEvent[]> {
  const eventsByCall = new Map<OperationDone, CausedEvent[]>();
  let pendingEvents: CausedEvent[] = [];
  for (const event of events) {
    if (event.kind === 'operation' && TRANSACTION_OPERATIONS.some((name) => name === event.name))
      eventsByCall.set(event, pendingEvents);
    if (event.kind === 'operation' || event.kind === 'clock-advanced') pendingEvents = [];
    else if ('transactionalId' in event) pendingEvents.push(event);
  }
  return eventsByCall;
}

/** Moves each leader election before the record loss that it causes. The trace has them in the opposite order. */
export function withElectionsFirst(events: readonly TraceEvent[]): TraceEvent[] {
  const isTruncationBeforeElection = (index: number) =>
    events[index]?.kind === 'log-truncated' && events[index + 1]?.kind === 'replicas-changed';
  const swappedIndex = (index: number) => {
    if (isTruncationBeforeElection(index)) return index + 1;
    return isTruncationBeforeElection(index - 1) ? index - 1 : index;
  };
  return events.map((event, index) => events[swappedIndex(index)] ?? event);
}
