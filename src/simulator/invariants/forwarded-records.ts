// The parts of contiguous-checkpoint about consumers that resolve a record by writing to Kafka.

import { partitionKey } from '../../common/model/record.ts';
import type { GroupInfo, ParticipantInfo } from '../trace/event.ts';
import { fetchedRecords } from '../trace/fetched-records.ts';
import type { StoredRecord } from '../trace/partition-state.ts';
import { topicsOf } from '../trace/world-event.ts';
import type { WorldState } from '../trace/world-state.ts';
import type { CheckedEvent } from './checked-event.ts';
import { groupLogs } from './read-offsets.ts';
import { isCommittedRecord } from './transactions.ts';

/**
 * A stream processor's progress in one partition since its last start or seek. A stream processor is a transactional
 * consumer without a database (consume-transform-produce).
 */
interface ForwardedRange {
  /** Committing the transaction resolves the offsets in [from, to). */
  from: number;
  to: number;
  /** The consumer's position when its transaction aborted; cleared when it sends again. */
  positionAtAbort: number | null;
}

export interface ForwardingState {
  hasStreamProcessors: boolean;
  /** The forwarded offset ranges, keyed by process and partition. */
  readonly ranges: Record<string, ForwardedRange>;
}

export function affectsForwarding({ hasStreamProcessors }: ForwardingState, event: CheckedEvent): boolean {
  if (!hasStreamProcessors) return false;
  if (event.kind !== 'operation') return event.kind === 'offset-pending';
  return ['fetch', 'produce', 'abort-transaction'].includes(event.name);
}

function isStreamProcessor(process: ParticipantInfo | undefined): boolean {
  return process?.transactionalId !== undefined && process.group !== null && process.database === null;
}

/**
 * Updates the forwarded ranges. An abort does not rewind the position, so a processor that keeps fetching drops the
 * aborted transaction's records.
 */
export function trackForwarding(state: ForwardingState, event: CheckedEvent, world: WorldState): void {
  if (event.kind === 'world-began') state.hasStreamProcessors = event.processes.some(isStreamProcessor);
  if (event.kind !== 'operation' && event.kind !== 'offset-pending') return;
  if (!affectsForwarding(state, event)) return;
  const name = (event.kind === 'operation' ? event.actor : event.process) ?? '';
  const group = world.groupOf(name);
  if (!group || !isStreamProcessor(world.processes.get(name))) return;
  for (const { topic, partition } of groupLogs(world, group)) {
    const key = partitionKey(name, topic, partition);
    const range = state.ranges[key] ?? { from: 0, to: 0, positionAtAbort: null };
    const position = world.position(name, topic, partition) ?? 0;
    if (event.kind === 'offset-pending') {
      range.positionAtAbort = null;
      if (event.topic === topic && event.partition === partition) range.to = Math.min(position, event.offset);
    } else if (event.name === 'abort-transaction') range.positionAtAbort = position;
    else if (event.name === 'produce') range.positionAtAbort = null;
    else if (fetchedRecords(event).length > 0) range.from = range.positionAtAbort ?? range.from;
    const hasProgress = range.from + range.to > 0;
    if (hasProgress || range.positionAtAbort !== null) state.ranges[key] = range;
    else delete state.ranges[key];
  }
}

/** Whether the group will get the record's event again from a retry topic: one of its topics other than the first. */
export function isSentToRetry(world: WorldState, group: GroupInfo, { record, event }: StoredRecord): boolean {
  const topics = topicsOf(group);
  if (event === null || topics.length === 1) return false;
  const records = world.recordsOf(event).filter(({ topic }) => topics.includes(topic));
  const laterRecords = records.slice(records.indexOf(record) + 1);
  return laterRecords.some(
    (laterRecord) => laterRecord.topic !== records[0]?.topic && isCommittedRecord(world, laterRecord),
  );
}
