// The part of no-lost-event about groups with a dead-letter topic.

import { isApplied } from '../../common/model/names.ts';
import type { LogRecord } from '../../common/model/record.ts';
import type { GroupInfo } from '../trace/event.ts';
import type { StoredRecord } from '../trace/partition-state.ts';
import { topicsOf } from '../trace/world-event.ts';
import type { WorldState } from '../trace/world-state.ts';
import type { CheckedEvent } from './checked-event.ts';
import { forgetTruncated, recordKey } from './record-key.ts';

/**
 * Whether each record without an event id was ever applied, keyed by group and record. This cannot be derived from the
 * rows.
 */
export type OutcomesWithoutId = Record<string, boolean>;

export function isOutcomeWithoutId(event: CheckedEvent): event is CheckedEvent & { kind: 'concluded' } {
  return event.kind === 'concluded' && event.record.event === null;
}

export function trackOutcomeWithoutId(outcomes: OutcomesWithoutId, event: CheckedEvent, world: WorldState): void {
  if (event.kind === 'log-truncated') forgetTruncated(outcomes, event);
  if (!isOutcomeWithoutId(event)) return;
  const group = world.groupOf(event.process);
  if (group?.deadLetter !== undefined) outcomes[recordKey(group.name, event.record)] ||= isApplied(event.outcome);
}

/**
 * Returns the records without an event id that the group must dead-letter: those it failed on, and those in a topic
 * whose other records have ids. A tombstone is not expected to have an id.
 */
export function unreadableRecords(outcomes: OutcomesWithoutId, world: WorldState, group: GroupInfo): StoredRecord[] {
  const records = world.deadLetters.recordsOf(group);
  const hasIds = records.some(({ event }) => event !== null);
  return records.filter((stored) => {
    if (stored.event !== null) return false;
    const wasApplied = outcomes[recordKey(group.name, stored.record)];
    if (wasApplied !== undefined) return !wasApplied;
    const lacksExpectedId = hasIds && stored.record.value !== null;
    return lacksExpectedId || world.deadLetters.findCopy(group, stored) !== undefined;
  });
}

/**
 * Finds a copy of one of an event's records in the dead-letter topic. A copy that was deleted from that topic no longer
 * counts, unless a group that reads the topic stored it.
 */
export function findDeadLettered(
  world: WorldState,
  group: GroupInfo,
  event: string | null,
  records: readonly LogRecord[],
): { readonly copy: LogRecord; readonly isSafe: boolean } | undefined {
  if (group.deadLetter === undefined) return undefined;
  const copies = records.flatMap((record) => world.deadLetters.findCopy(group, { record, event }) ?? []);
  const [copy] = copies;
  if (!copy) return undefined;
  const isStoredBy = (reader: GroupInfo) =>
    topicsOf(reader).includes(copy.topic) &&
    world.effectTablesOf(reader.name).some(({ table }) => table.ofEvent(event ?? '').length > 0);
  const isStillInLog = copies.some((record) => world.isInLog(record));
  return { copy, isSafe: isStillInLog || [...world.groups.values()].some(isStoredBy) };
}
