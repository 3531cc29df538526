/** Facts derived from one step's events. */

import { assertDefined } from '../../common/base/assert.ts';
import { isApplied } from '../../common/model/names.ts';
import type { Response } from '../../common/model/response.ts';
import type { Row } from '../../common/model/sql.ts';
import type { OperationDone, RecordConcluded, TraceEvent } from './event.ts';
import { fetchedRecords } from './fetched-records.ts';
import type { EmptyFetchReason, GroupChanged } from './group-event.ts';
import type { PartitionState } from './partition-state.ts';
import { eventsOf } from './steps.ts';
import type { RowsCommitted } from './store-event.ts';
import type { WorldState } from './world-state.ts';

/**
 * Picks the first `limit` units of work, plus up to `limit` later ones with a fault, a failure or an unknown outcome.
 */
export function unitsToShow(events: readonly TraceEvent[], unitOf: UnitLookup, limit: number): ReadonlySet<string> {
  const allUnits = new Set<string>();
  const notableUnits = new Set<string>();
  for (const event of events) {
    const unit = unitOf(event);
    if (unit === null) continue;
    allUnits.add(unit);
    const failed = event.kind === 'operation' && (event.fault !== null || event.client !== 'ok');
    if (failed || (event.kind === 'concluded' && !isApplied(event.outcome))) notableUnits.add(unit);
  }
  const first = [...allUnits].slice(0, limit);
  const others = [...notableUnits].filter((unit) => !first.includes(unit)).slice(0, limit);
  return new Set([...first, ...others]);
}

/** Whether the event is a fetch that returned no records. The drain ends with such fetches, and reports omit them. */
export function isEmptyPoll(event: TraceEvent): boolean {
  return (
    event.kind === 'operation' && event.name === 'fetch' && event.client === 'ok' && fetchedRecords(event).length === 0
  );
}

/**
 * Whether this is a fire-and-forget produce (acks=0). The client then reports success and offset -1, even if the broker
 * rejects the record.
 */
export function isOneWay({ name, client, server, result }: OperationDone): boolean {
  const hasNoOffset = result?.kind === 'record' && result.record?.offset === -1;
  return name === 'produce' && client === 'ok' && (server === 'refused' || hasNoOffset);
}

export function emptyFetchReason(event: TraceEvent): EmptyFetchReason | undefined {
  return event.kind === 'operation' && event.result && 'obstacle' in event.result ? event.result.obstacle : undefined;
}

/** Finds the group states that are superseded before the clock advances. */
export function transientGroupStates(events: readonly TraceEvent[]): ReadonlySet<TraceEvent> {
  const transient = new Set<TraceEvent>();
  const latest = new Map<string, TraceEvent>();
  for (const event of events) {
    if (event.kind === 'clock-advanced') latest.clear();
    if (event.kind !== 'group-changed') continue;
    const previous = latest.get(event.group);
    if (previous) transient.add(previous);
    latest.set(event.group, event);
  }
  return transient;
}

export type UnitLookup = (event: TraceEvent) => string | null;

/**
 * Returns a lookup from an event to its unit of work. Actors have no units, so each of their operations counts as one,
 * and an actor's outcome belongs to its latest operation.
 */
export function createUnitLookup(events: readonly TraceEvent[]): UnitLookup {
  const units = new Map<TraceEvent, string>();
  const lastUnits = new Map<string, string>();
  for (const event of events) {
    if (event.kind === 'operation') {
      const unit = event.unit > 0 ? `${event.actor} ${event.unit}` : `${event.actor} #${event.id}`;
      units.set(event, unit);
      lastUnits.set(event.actor, unit);
    } else if (event.kind === 'concluded') {
      const latestUnit = lastUnits.get(event.process) ?? event.process;
      units.set(event, event.unit > 0 ? `${event.process} ${event.unit}` : latestUnit);
    }
  }
  return (event) => units.get(event) ?? null;
}

/**
 * What happened to the committed offset after a record got its outcome:
 * - `{ past }`: the unit of work committed this offset, which is past the record.
 * - `tried`: the unit attempted a commit, which did not move the offset past the record.
 * - `passed`: the unit attempted no commit, but the group is past the record anyway.
 * - `stays`: the unit attempted no commit, and the group is not past the record.
 * - `open`: not known yet, because an actor commits in a separate step.
 */
export type CheckpointStatus = { readonly past: number } | 'tried' | 'passed' | 'stays' | 'open';

export function checkpointStatus(
  { process, unit, record, outcome }: RecordConcluded,
  events: readonly TraceEvent[],
  world: WorldState,
): CheckpointStatus {
  const commits = eventsOf(events, 'operation').filter(
    (event) => event.actor === process && event.unit === unit && event.name === 'commit-offset',
  );
  for (const { server, result } of commits) {
    if (server === 'done' && result?.kind === 'offset' && result.offset > record.offset) return { past: result.offset };
  }
  if (commits.length > 0) return 'tried';
  const { group, program } = assertDefined(world.processes.get(process), `process ${process}`);
  if (program === null && outcome !== 'unknown') return 'open';
  const committed = world.committed(group ?? '', record.topic, record.partition);
  return committed !== null && committed > record.offset ? 'passed' : 'stays';
}

export function changesTable(committed: readonly RowsCommitted[], database: string, table: string): boolean {
  return committed.some(
    (event) => event.database === database && event.changes.some((change) => change.table === table),
  );
}

export function removedRows(committed: readonly RowsCommitted[], database: string, table: string): Row[] {
  return committed
    .filter((event) => event.database === database)
    .flatMap(({ changes }) => changes)
    .flatMap((change) => (change.table === table && change.kind === 'delete' && change.before ? [change.before] : []));
}

/** The partitions whose log has changed in this step. */
export function changedPartitions(world: WorldState, events: readonly TraceEvent[]): PartitionState[] {
  const changes = [
    ...eventsOf(events, 'record-appended').map(({ record }) => record),
    ...eventsOf(events, 'log-start-moved'),
    ...eventsOf(events, 'log-truncated'),
    ...eventsOf(events, 'marker-appended'),
    ...eventsOf(events, 'log-compacted'),
  ];
  const names = new Set(changes.map(({ topic, partition }) => `${topic} ${partition}`));
  return [...world.partitions.values()].flat().filter(({ topic, partition }) => names.has(`${topic} ${partition}`));
}

/** Counts the outcomes among the events, as in `applied 2, unknown 1`. `names` translates them. */
export function countOutcomes(
  events: readonly TraceEvent[],
  names?: Readonly<Record<RecordConcluded['outcome'], string>>,
): { readonly total: number; readonly list: string } {
  const concluded = eventsOf(events, 'concluded');
  const counts = new Map<string, number>();
  for (const { outcome } of concluded) {
    const name = names?.[outcome] ?? outcome;
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  return { total: concluded.length, list: [...counts].map((entry) => entry.join(' ')).join(', ') };
}

/** The latest state of each live group that has no `group-changed` event in `events`. */
export function unchangedGroups(world: WorldState, events: readonly TraceEvent[]): GroupChanged[] {
  const changed = new Set(eventsOf(events, 'group-changed').map(({ group }) => group));
  return [...world.memberships.values()].filter(({ group, state }) => !changed.has(group) && state !== 'Dead');
}

/** Returns the response of a `respond` operation if it reached the client, otherwise null. */
export function receivedResponse({ result, client }: OperationDone): Response | null {
  return result?.kind === 'response' && client === 'ok' ? result : null;
}
