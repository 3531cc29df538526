import { type LogRecord, recordName } from '../../../common/model/record.ts';
import { deadLetteredRecords } from '../../trace/dead-lettered-records.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { CheckedEvent } from '../checked-event.ts';
import { isCommittedRecord } from '../transactions.ts';

export interface TopicEvent {
  /** The event id. A record without an id counts as a separate event, identified by the record name. */
  readonly id: string;
  readonly record: LogRecord;
}

export interface TopicHistory {
  /** All records in append order, including those since deleted by retention. */
  appended: TopicEvent[];
}

export function trackTopic(history: TopicHistory, topic: string, event: CheckedEvent): void {
  if (event.kind === 'record-appended' && event.record.topic === topic) {
    history.appended.push({ id: event.event ?? recordName(event.record), record: event.record });
  } else if (event.kind === 'log-truncated' && event.topic === topic) {
    history.appended = history.appended.filter(
      ({ record }) => record.partition !== event.partition || record.offset < event.offset,
    );
  }
}

export function changesTopic({ kind }: CheckedEvent): boolean {
  return kind === 'record-appended' || kind === 'log-truncated';
}

/** Returns the topic's events, excluding records in open and aborted transactions. */
export function committedEvents({ appended }: TopicHistory, world: WorldState): TopicEvent[] {
  return appended.filter(({ record }) => isCommittedRecord(world, record));
}

/** Each committed event with its first record. */
export function distinctEvents(history: TopicHistory, world: WorldState): TopicEvent[] {
  const firstById = new Map<string, TopicEvent>();
  for (const event of committedEvents(history, world)) if (!firstById.has(event.id)) firstById.set(event.id, event);
  return [...firstById.values()];
}

/**
 * Returns the ids of the events dead-lettered by the groups that write to `database`, or by all groups if it is
 * omitted.
 */
export function deadLetteredEvents(world: WorldState, database?: string): Set<string> {
  const isRelevantGroup = (group: string) =>
    database === undefined || world.consumersOf(group).some((consumer) => consumer.database === database);
  return new Set(
    deadLetteredRecords(world).flatMap(({ group, event, record }) =>
      isRelevantGroup(group) ? (event ?? recordName(record)) : [],
    ),
  );
}
