// The part of no-lost-event that tracks which records each group can still read.

import { type PartitionOffset, partitionKey } from '../../common/model/record.ts';
import type { GroupInfo } from '../trace/event.ts';
import { polledRecords } from '../trace/fetched-records.ts';
import { restartPosition } from '../trace/restart-position.ts';
import { isInitialOffset } from '../trace/store-event.ts';
import { topicsOf } from '../trace/world-event.ts';
import type { WorldState } from '../trace/world-state.ts';
import type { CheckedEvent } from './checked-event.ts';
import { newDictionary } from './invariant.ts';
import { noOwner, recordKey } from './record-key.ts';

type PartitionRef = Omit<PartitionOffset, 'offset'>;

/** How an offset changed during the run. Each entry has its value at the end of a step. */
type OffsetHistory = { readonly step: number; readonly offset: number }[];

/** Offset tracking state. Except for `initialOffsets`, it is used only to report the step and cause of a loss. */
export interface ReadOffsets {
  /** The first offset that the group would still read, by group and partition. */
  readonly nextOffsetHistories: Record<string, OffsetHistory>;
  /** The committed offsets that the scenario starts with. Records below them count as handled before the run. */
  readonly initialOffsets: Record<string, number>;
  /** The log start offset of each partition, from the first deletion on. */
  readonly logStarts: Record<string, OffsetHistory>;
  /** The step at which compaction removed each record. */
  readonly compactedAt: Record<string, number>;
  /** The latest step at which a consumer crashed or stopped and lost its position, keyed by group and partition. */
  readonly consumerStoppedAt: Record<string, number>;
}

export function newReadOffsets(): ReadOffsets {
  return {
    nextOffsetHistories: newDictionary(),
    initialOffsets: newDictionary(),
    logStarts: newDictionary(),
    compactedAt: newDictionary(),
    consumerStoppedAt: newDictionary(),
  };
}

export function trackReadOffsets(state: ReadOffsets, event: CheckedEvent, world: WorldState): void {
  if (event.kind === 'offset-committed' && isInitialOffset(event))
    state.initialOffsets[partitionKey(event.group, event.topic, event.partition)] = event.offset;
  switch (event.kind) {
    case 'offset-committed':
    case 'offset-expired':
    case 'position-moved':
      trackGroup(state, world, world.groups.get(event.group), event);
      break;
    case 'log-start-moved':
      appendOffset(state.logStarts, partitionKey(noOwner, event.topic, event.partition), world.step, event.offset);
      trackAllGroups(state, world, event);
      break;
    case 'log-compacted':
      for (const offset of event.offsets) state.compactedAt[recordKey(noOwner, { ...event, offset })] = world.step;
      break;
    case 'log-truncated':
    case 'marker-appended':
      trackAllGroups(state, world, event);
      break;
    case 'record-appended':
      trackAllGroups(state, world, event.record);
      break;
    case 'clock-advanced':
      for (const group of world.groups.values()) {
        if (!group.reset.startsWith('by_duration')) continue;
        for (const log of groupLogs(world, group)) trackGroup(state, world, group, log);
      }
      break;
    case 'operation':
      for (const record of polledRecords(event)) trackGroup(state, world, world.groupOf(event.actor), record);
      break;
    case 'process': {
      const group = world.groupOf(event.name);
      if (event.state === 'started' || !group) break;
      for (const { topic, partition } of groupLogs(world, group)) {
        if (world.everHadPosition(event.name, topic, partition))
          state.consumerStoppedAt[partitionKey(group.name, topic, partition)] = world.step;
      }
      break;
    }
  }
}

/** The partitions of all topics that the group reads. */
export function groupLogs(world: WorldState, group: GroupInfo) {
  return topicsOf(group).flatMap((topic) => world.partitions.get(topic) ?? []);
}

/**
 * The first offset of a partition that a group would still read. If no offset is committed, the positions of its
 * running consumers count too, although a restart would lose them.
 */
export function nextReadOffset(world: WorldState, group: GroupInfo, { topic, partition }: PartitionRef): number {
  const afterRestart = restartPosition(world, group, partition, topic) ?? Number.POSITIVE_INFINITY;
  if (world.committed(group.name, topic, partition) !== null) return afterRestart;
  const livePositions = world
    .consumersOf(group.name)
    .flatMap(({ name }) => world.nextPosition(name, topic, partition) ?? []);
  return Math.min(afterRestart, ...livePositions);
}

export function isReachable(world: WorldState, group: GroupInfo, record: PartitionOffset): boolean {
  return world.isInLog(record) && record.offset >= nextReadOffset(world, group, record);
}

export function wasReadBeforeRun(
  { initialOffsets }: ReadOffsets,
  { name }: GroupInfo,
  record: PartitionOffset,
): boolean {
  return record.offset < (initialOffsets[partitionKey(name, record.topic, record.partition)] ?? 0);
}

/** The step at which the group last moved past the record, if it has. */
export function stepMovedPast(
  { nextOffsetHistories }: ReadOffsets,
  { name }: GroupInfo,
  record: PartitionOffset,
): number | undefined {
  const history = nextOffsetHistories[partitionKey(name, record.topic, record.partition)] ?? [];
  const lastReachableIndex = history.findLastIndex(({ offset }) => offset <= record.offset);
  return history[lastReachableIndex + 1]?.step;
}

export function compactionStep({ compactedAt }: ReadOffsets, record: PartitionOffset): number | undefined {
  return compactedAt[recordKey(noOwner, record)];
}

/** The step at which compaction or retention removed the record. */
export function deletionStep(state: ReadOffsets, record: PartitionOffset): number | undefined {
  const starts = state.logStarts[partitionKey(noOwner, record.topic, record.partition)];
  return compactionStep(state, record) ?? starts?.find(({ offset }) => offset > record.offset)?.step;
}

function trackGroup(
  state: ReadOffsets,
  world: WorldState,
  group: GroupInfo | undefined,
  partition: PartitionRef,
): void {
  if (!group || !topicsOf(group).includes(partition.topic)) return;
  const key = partitionKey(group.name, partition.topic, partition.partition);
  appendOffset(state.nextOffsetHistories, key, world.step, nextReadOffset(world, group, partition));
}

/** A change to a partition can move the read offset of every group on its topic. */
function trackAllGroups(state: ReadOffsets, world: WorldState, partition: PartitionRef): void {
  for (const group of world.groups.values()) trackGroup(state, world, group, partition);
}

function appendOffset(histories: Record<string, OffsetHistory>, key: string, step: number, offset: number): void {
  const history = histories[key] ?? [];
  histories[key] = history;
  if (history.at(-1)?.step === step) history.pop();
  history.push({ step, offset });
}
