// The part of no-phantom-event about consumers that read records before their transactions commit.

import { type PartitionOffset, recordName } from '../../common/model/record.ts';
import { fetchedRecords } from '../trace/fetched-records.ts';
import { topicsOf } from '../trace/world-event.ts';
import type { WorldState } from '../trace/world-state.ts';
import type { CheckedEvent } from './checked-event.ts';
import { type Evidence, newDictionary } from './invariant.ts';
import { isAbortedOrAbandoned, isCommittedRecord } from './transactions.ts';

interface DirtyRead {
  readonly group: string;
  readonly event: string;
  readonly record: PartitionOffset;
  /** The other topics to which the group sent the event after reading it. */
  readonly sentTo: string[];
}

export interface DirtyReads {
  hasTransactions: boolean;
  /** The first record that a group read from an uncommitted transaction, keyed by group and event. */
  readonly reads: Record<string, DirtyRead>;
}

export type AbortedEffect = Evidence<'row-of-aborted' | 'call-of-aborted' | 'record-of-aborted'>;

export function newDirtyReads(): DirtyReads {
  return { hasTransactions: false, reads: newDictionary() };
}

export function mayReadDirty({ hasTransactions }: DirtyReads, event: CheckedEvent): boolean {
  return hasTransactions && event.kind === 'operation' && (event.name === 'fetch' || event.name === 'produce');
}

export function trackDirtyReads(state: DirtyReads, event: CheckedEvent, world: WorldState): void {
  if (event.kind === 'world-began') state.hasTransactions = event.processes.some((process) => process.transactionalId);
  if (event.kind !== 'operation' || !mayReadDirty(state, event)) return;
  const group = world.groupOf(event.actor);
  if (!group) return;
  for (const { event: id, ...record } of fetchedRecords(event)) {
    if (id === null || isCommittedRecord(world, record)) continue;
    state.reads[`${group.name} ${id}`] ??= { group: group.name, event: id, record, sentTo: [] };
  }
  const sentRecord = event.name === 'produce' && event.result?.kind === 'record' ? event.result.record : null;
  if (!sentRecord || sentRecord.topic === group.deadLetter) return;
  const sentTo = state.reads[`${group.name} ${sentRecord.event}`]?.sentTo;
  if (sentTo && !sentTo.includes(sentRecord.topic)) sentTo.push(sentRecord.topic);
}

/**
 * Finds side effects of aborted records. An effect is not a violation if a later transaction commits the same event.
 */
export function* findAbortedEffects({ reads }: DirtyReads, world: WorldState): Generator<AbortedEffect> {
  for (const { group, event, record: readRecord, sentTo } of Object.values(reads)) {
    const records = world.recordsOf(event);
    const topics = topicsOf(world.groups.get(group) ?? readRecord).filter((topic) => !sentTo.includes(topic));
    if (!isAbortedOrAbandoned(world, readRecord)) continue;
    const wasSentAgain = records.some(
      (record) => topics.includes(record.topic) && !isAbortedOrAbandoned(world, record),
    );
    if (wasSentAgain) continue;
    const args = { event, record: recordName(readRecord), group };
    for (const { database, table } of world.effectTablesOf(group)) {
      const [row] = table.ofEvent(event);
      if (row)
        yield { code: 'row-of-aborted', step: row.step, args: { ...args, table: `${database}.${table.info.name}` } };
    }
    const call = world.ledger.find((call) => call.event === event && world.groupOf(call.actor)?.name === group);
    if (call) yield { code: 'call-of-aborted', step: call.step, args: { ...args, effect: call.effect } };
    const copy = records.find((record) => sentTo.includes(record.topic) && isCommittedRecord(world, record));
    if (copy)
      yield { code: 'record-of-aborted', step: world.stored(copy)?.step ?? 0, args: { ...args, topic: copy.topic } };
  }
}
