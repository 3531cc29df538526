// The part of contiguous-checkpoint for handler modules. A module may batch or skip a record, so neither its return nor a
// missing row shows that a commit is early. A write for the record after the commit does.

import { recordName } from '../../common/model/record.ts';
import type { OperationDone, RecordRef } from '../trace/event.ts';
import { fetchedRecords } from '../trace/fetched-records.ts';
import type { WorldState } from '../trace/world-state.ts';
import type { CheckedEvent } from './checked-event.ts';
import { type EvidenceArgs, newDictionary } from './invariant.ts';
import { findEventColumn, listModuleWrites } from './module-writes.ts';

interface Delivery {
  readonly record: RecordRef;
  /** `maybe`: something was stored that may stand for the record. */
  isStored: 'no' | 'maybe' | 'yes';
  /** The first committed offset that covers the record. */
  committedOffset: number | null;
}

export interface LateWrites {
  /** By process: the records since its start that a later write may belong to. */
  readonly deliveries: Record<string, Delivery[]>;
  /** The events that a module has written for, by group and event id. */
  readonly writtenEvents: Record<string, true>;
  /** A process with a write that may or may not be late. */
  undecidedProcess: string | null;
}

export function newLateWrites(): LateWrites {
  return { deliveries: newDictionary(), writtenEvents: newDictionary(), undecidedProcess: null };
}

/** Returns the offset commits that the event shows to have been early. */
export function trackLateWrites(state: LateWrites, event: CheckedEvent, world: WorldState): EvidenceArgs[] {
  if (event.kind === 'process' && event.state === 'started') delete state.deliveries[event.name];
  if (event.kind === 'offset-committed') {
    for (const delivery of state.deliveries[event.process ?? ''] ?? []) {
      const { topic, partition, offset } = delivery.record;
      if (topic === event.topic && partition === event.partition && offset < event.offset)
        delivery.committedOffset ??= event.offset;
    }
  }
  if (event.kind !== 'operation' || !event.moduleWork) return [];
  const { actor: process } = event;
  const group = world.groupOf(process)?.name ?? '';
  for (const record of fetchedRecords(event)) addDelivery(state, process, record, world);
  const late = attributeWrites(state, event, group, world);
  if (late.length > 0)
    state.deliveries[process] = state.deliveries[process]?.filter((one) => !late.includes(one)) ?? [];
  return late.map(({ record, committedOffset }) => ({
    group,
    offset: String(committedOffset),
    record: recordName(record),
    process,
  }));
}

const isCommitted = ({ committedOffset }: Delivery) => committedOffset !== null;

function addDelivery({ deliveries }: LateWrites, process: string, record: RecordRef, world: WorldState): void {
  const isObsolete = (earlier: Delivery) =>
    recordName(earlier.record) === recordName(record) || (isCommitted(earlier) && earlier.isStored === 'yes');
  deliveries[process] = [
    ...(deliveries[process] ?? []).filter((earlier) => !isObsolete(earlier)),
    { record, isStored: hasRow(record, process, world) ? 'maybe' : 'no', committedOffset: null },
  ];
}

/** A record may only announce work that is already in the process's database. */
function hasRow({ event }: RecordRef, process: string, world: WorldState): boolean {
  const tables = world.databases.get(world.processes.get(process)?.database ?? '')?.values() ?? [];
  return [...tables].some((table) => {
    const column = findEventColumn(table);
    const isRelevant = event !== null && column >= 0 && table.info.binding?.role !== 'source';
    return isRelevant && [...table.rows()].some(({ values }) => values[column] === event);
  });
}

/** Returns the committed records that the operation writes for. */
function attributeWrites(state: LateWrites, operation: OperationDone, group: string, world: WorldState): Delivery[] {
  const writes = listModuleWrites(operation, world);
  if (writes.length === 0) return [];
  const deliveries = state.deliveries[operation.actor] ?? [];
  const keyOf = (event: string | null) => JSON.stringify([group, event]);
  const uncommitted = deliveries.filter((delivery) => !isCommitted(delivery));
  const unwritten = deliveries
    .filter(isCommitted)
    .filter(({ record, isStored }) => isStored !== 'yes' && !state.writtenEvents[keyOf(record.event)]);
  const isFor = ({ record }: Delivery, event: string | null) => event !== null && record.event === event;
  const events = writes
    .map(({ event }) => event)
    .filter((event) => state.writtenEvents[keyOf(event)] || deliveries.some((delivery) => isFor(delivery, event)));
  for (const event of events) state.writtenEvents[keyOf(event)] = true;
  const isInHandler = operation.moduleWork?.isInHandler === true;
  // As in inline code, the commit has to be the last of the handler's work.
  if (isInHandler && uncommitted.length === 0) return deliveries.slice(-1);
  if (events.length === 0) {
    for (const delivery of uncommitted)
      if (delivery.isStored !== 'yes') delivery.isStored = isInHandler && uncommitted.length === 1 ? 'yes' : 'maybe';
    if (uncommitted.length === 0 && unwritten.length > 0) state.undecidedProcess ??= operation.actor;
    return [];
  }
  const lateEvents = events.filter((event) => !uncommitted.some((delivery) => isFor(delivery, event)));
  const late = unwritten.filter((delivery) => lateEvents.some((event) => isFor(delivery, event)));
  if (late.some(({ isStored }) => isStored === 'maybe')) state.undecidedProcess ??= operation.actor;
  return late.filter(({ isStored }) => isStored === 'no');
}
