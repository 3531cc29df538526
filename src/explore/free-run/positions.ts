// Determines whether a fetch would return records.

import { isAborted, type PartitionState } from '../../simulator/trace/partition-state.ts';
import { topicsOf } from '../../simulator/trace/world-event.ts';
import type { WorldState } from '../../simulator/trace/world-state.ts';

/** A consumer's position in a partition that it has not paused. */
export interface Position {
  /** The key of the partition in {@link LogEnds}. */
  readonly log: string;
  readonly topic: string;
  readonly partition: number;
  /** Null if the consumer has no position yet. */
  readonly offset: number | null;
  readonly group: string;
  readonly readsCommitted: boolean;
}

interface LogEnd {
  /**
   * The offset after the last record. A consumer between here and `end` is caught up; the two differ if the log ends
   * with a gap.
   */
  readonly afterLast: number;
  /** Like `afterLast`, for a `read_committed` consumer. */
  readonly afterLastCommitted: number;
  readonly end: number;
  /** The groups whose offset is in an open transaction. Their consumers get no position until it ends. */
  readonly pendingGroups: readonly string[];
}

export type LogEnds = Readonly<Record<string, LogEnd>>;

export function collectLogEnds(state: WorldState): LogEnds {
  const endOf = (log: PartitionState): LogEnd => {
    const { topic, partition, lastStableOffset, afterLastRecord, start, end } = log;
    const lastCommittedRecord = log.records.findLast(
      (stored) => stored.record.offset < lastStableOffset && !isAborted(stored),
    );
    const pending = state.pendingOffsets.filter((offset) => offset.topic === topic && offset.partition === partition);
    return {
      afterLast: afterLastRecord,
      afterLastCommitted: lastCommittedRecord ? lastCommittedRecord.record.offset + 1 : start,
      end,
      pendingGroups: pending.map(({ group }) => group),
    };
  };
  return Object.fromEntries(
    [...state.partitions.values()].flat().map((log) => [`${log.topic}-${log.partition}`, endOf(log)]),
  );
}

export function hasNothingToFetch({ log, offset, group, readsCommitted }: Position, logEnds: LogEnds): boolean {
  const ends = logEnds[log];
  if (!ends) return false;
  if (offset === null) return ends.pendingGroups.includes(group);
  const afterLastReadable = readsCommitted ? ends.afterLastCommitted : ends.afterLast;
  return afterLastReadable <= offset && offset <= ends.end;
}

export function consumerPositions(state: WorldState, name: string): readonly Position[] {
  const group = state.groupOf(name);
  if (!group) return [];
  const readsCommitted = state.processes.get(name)?.readsCommitted === true;
  return topicsOf(group).flatMap((topic) =>
    state
      .partitionsOf(name, topic)
      .filter((partition) => !state.pausedPartitions(name, topic).includes(partition))
      .map((partition) => ({
        log: `${topic}-${partition}`,
        topic,
        partition,
        offset: state.position(name, topic, partition),
        group: group.name,
        readsCommitted,
      })),
  );
}

/**
 * Whether a consumer's start offsets depend on when it first polls. Before that poll another consumer of the group may
 * commit, or a new record may move the end offset that it resets to.
 */
export function mayStartAtOtherOffset(state: WorldState, name: string): boolean {
  const group = state.groupOf(name);
  if (!group) return false;
  const lacksOffset = topicsOf(group).some((topic) =>
    state.partitionsOf(name, topic).some((partition) => state.committed(group.name, topic, partition) === null),
  );
  const mayBePending = state.processes.get(name)?.transactionalId !== undefined;
  return state.consumersOf(group.name).length > 1 || mayBePending || (lacksOffset && group.reset !== 'earliest');
}

export function hasPaused(state: WorldState, name: string): boolean {
  const group = state.groupOf(name);
  return group !== undefined && topicsOf(group).some((topic) => state.pausedPartitions(name, topic).length > 0);
}
