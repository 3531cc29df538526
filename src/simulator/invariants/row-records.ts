// Tracks outbox rows that a relay turns into several records, or into records with different ids: a fan-out, or a
// record plus its tombstone.

import { extractEventId } from '../../common/model/event-id.ts';
import { type OutboxRow, type PublishOptions, toRecords } from '../../common/model/outbox-records.ts';
import type { NewRecord } from '../../common/model/record.ts';
import { sourceEventOf } from '../../common/model/sql.ts';
import type { RowsCommitted } from '../trace/store-event.ts';
import type { WorldState } from '../trace/world-state.ts';
import type { CheckedEvent } from './checked-event.ts';
import { type TopicHistory, trackTopic } from './data/topic-events.ts';
import { newDictionary } from './invariant.ts';
import { isAbortedOrAbandoned } from './transactions.ts';

/** A record that must be published for an outbox row. */
export interface RequiredRecord {
  readonly topic: string;
  readonly key: string | null;
  readonly value: string | null;
  readonly id: string | null;
}

export interface RowRecords {
  /** The required records for each version of a row, keyed by the row's event. A relay may have read any version. */
  readonly versions: Record<string, RequiredRecord[][]>;
  /** The history of each topic that such a relay publishes to. */
  readonly logs: Record<string, TopicHistory>;
}

/** The first record that is missing for a row. `number` is 1-based. */
export interface MissingRecord extends RequiredRecord {
  readonly number: number;
  readonly count: number;
}

export function newRowRecords(): RowRecords {
  return { versions: newDictionary(), logs: newDictionary() };
}

export function trackRowRecords({ versions, logs }: RowRecords, event: CheckedEvent, world: WorldState): void {
  if (event.kind === 'world-began') {
    for (const { publishes } of event.processes) if (publishes) logs[publishes.topic] = { appended: [] };
  }
  for (const [topic, history] of Object.entries(logs)) trackTopic(history, topic, event);
  if (event.kind !== 'rows-committed') return;
  for (const { id, parts } of requiredRecordsByRow(event, world)) {
    const knownVersions = versions[id] ?? [];
    if (knownVersions.every((knownParts) => JSON.stringify(knownParts) !== JSON.stringify(parts)))
      versions[id] = [...knownVersions, parts];
  }
}

/**
 * Yields the event and the required records for each outbox row in the commit. Skips a row that maps to a single record
 * with the row's id.
 */
export function* requiredRecordsByRow(
  { database, changes }: RowsCommitted,
  world: WorldState,
): Generator<{ id: string; parts: RequiredRecord[] }> {
  for (const { publishes, database: relayDatabase } of world.processes.values()) {
    if (!publishes || relayDatabase !== database) continue;
    for (const { table, kind, after } of changes) {
      if (table !== 'outbox' || !after) continue;
      const rows = world.table(database, table);
      const event = sourceEventOf(rows.info, after);
      // A relay never rereads a row that is marked as published.
      const isMarkedPublished =
        kind === 'update' && rows.info.binding?.pendingColumns && !rows.isPending({ values: after });
      const parts = requiredRecords(
        Object.fromEntries(rows.info.columns.map((name, index) => [name, after[index] ?? null])),
        publishes,
      );
      if (event === null || !parts || isMarkedPublished) continue;
      const isOneToOne = parts.length === 1 && parts[0]?.id === event;
      if (!isOneToOne) yield { id: event, parts };
    }
  }
}

/** Returns the records required for a row, or null if the payload is not JSON and the relay cannot publish it. */
function requiredRecords(row: OutboxRow, publishing: PublishOptions): RequiredRecord[] | null {
  const toPart = (record: NewRecord) => {
    const { topic, key, value } = record;
    return { topic, key, value, id: extractEventId(record, publishing.eventId) };
  };
  try {
    return toRecords(row, publishing).map(toPart);
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}

/**
 * Maps each row's event to its first missing record, or to null if all were published. Omits a row with no matching
 * records at all, because it may have been published in another form.
 */
export function checkRowRecords({ versions, logs }: RowRecords, world: WorldState): Map<string, MissingRecord | null> {
  const positions = positionsByContent(logs, world);
  const positionsOf = (part: RequiredRecord) => positions.get(contentKey(part)) ?? [];
  const startPosition = ([firstPart]: readonly RequiredRecord[]) => {
    if (!firstPart) return Infinity;
    return positionsOf(firstPart)[0] ?? Infinity;
  };
  const rows = Object.entries(versions).map(([event, rowVersions]) => ({
    event,
    rowVersions,
    position: Math.min(...rowVersions.map(startPosition)),
  }));
  // Tombstones with the same key are identical, so match each to only one row, starting with the latest row.
  // The equality check avoids `Infinity - Infinity`, which is NaN.
  rows.sort((one, other) => (one.position === other.position ? 0 : other.position - one.position));
  const isPublished = (part: RequiredRecord) => part.value !== null && positionsOf(part).length > 0;
  const results = new Map<string, MissingRecord | null>();
  for (const { event, rowVersions } of rows) {
    const startedVersions = rowVersions.filter((parts) => parts.length === 0 || parts.some(isPublished));
    for (const parts of startedVersions) {
      const missing = findMissing(parts, positionsOf);
      results.set(event, missing);
      if (missing === null) break;
    }
  }
  return results;
}

/** Finds the first missing record. A matched tombstone is removed from `positionsOf`. */
function findMissing(
  requiredParts: readonly RequiredRecord[],
  positionsOf: (part: RequiredRecord) => number[],
): MissingRecord | null {
  const matchCounts = new Map<string, number>();
  let previousPosition = -1;
  for (const [index, part] of requiredParts.entries()) {
    const positions = positionsOf(part);
    const isTombstone = part.value === null;
    const matchIndex = isTombstone
      ? positions.findIndex((candidate) => candidate > previousPosition)
      : (matchCounts.get(contentKey(part)) ?? 0);
    const position = positions[matchIndex];
    if (position === undefined) return { ...part, number: index + 1, count: requiredParts.length };
    if (isTombstone) positions.splice(matchIndex, 1);
    else matchCounts.set(contentKey(part), matchIndex + 1);
    previousPosition = position;
  }
  return null;
}

/** Maps each record's content to its positions in the topic history, in ascending order. */
function positionsByContent(logs: RowRecords['logs'], world: WorldState): Map<string, number[]> {
  const positions = new Map<string, number[]>();
  for (const { appended } of Object.values(logs)) {
    for (const [position, { id, record }] of appended.entries()) {
      if (isAbortedOrAbandoned(world, record)) continue;
      const key = contentKey({ ...record, id });
      const knownPositions = positions.get(key);
      if (knownPositions) knownPositions.push(position);
      else positions.set(key, [position]);
    }
  }
  return positions;
}

/**
 * The key includes the event id, which may be in a header. It is ignored for tombstones, because one sent manually has
 * no id.
 */
function contentKey({ topic, key, value, id }: RequiredRecord): string {
  return JSON.stringify([topic, key, value, value === null ? null : id]);
}
