// Names records and partitions, with no more detail than the run needs.

import { limits } from '../../../common/base/limits.ts';
import type { PartitionRef, PhraseForm } from '../../../common/model/place-text.ts';
import type { PartitionOffset } from '../../../common/model/record.ts';
import { quoteBlank } from '../../../common/text/visible.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { Formatter } from '../formatter.ts';

/** Names a partition, or just the topic if it has only one partition. */
export function logName(place: PartitionRef, world: WorldState, format: Formatter, form: PhraseForm): string {
  return isPartitioned(place, world) ? format.partition(place, form) : format.wording.kafka.topic(place.topic, form);
}

export function isPartitioned({ topic }: PartitionRef, world: WorldState): boolean {
  return (world.partitions.get(topic)?.length ?? 0) > 1;
}

/** Returns the partition name with a leading space, or nothing if no other partition has records. */
export function partitionNote(place: PartitionRef, world: WorldState, format: Formatter): string {
  const { words } = format;
  const { topic, partition } = place;
  const otherLogs = [...world.partitions.values()]
    .flat()
    .filter((log) => log.end > 0 && (log.topic !== topic || log.partition !== partition));
  if (otherLogs.length === 0) return '';
  if (otherLogs.every((log) => log.topic === topic)) return ` ${words.inPartition(partition)}`;
  return ` ${isPartitioned(place, world) ? words.inLog(format.partition(place)) : words.inTopic(topic)}`;
}

/** Returns the suffix for a record whose transaction is open or aborted. */
export function transactionNote(place: PartitionOffset, world: WorldState, { wording }: Formatter): string {
  const state = world.stored(place)?.transaction?.state ?? 'committed';
  return state === 'committed' ? '' : wording.kafka.transactionNote[state];
}

/** Describes a record's content: its event, or a tombstone for its key. Returns null if it is neither. */
export function describeRecordContent(place: PartitionOffset, world: WorldState, format: Formatter): string | null {
  const stored = world.stored(place);
  if (!stored) return null;
  if (stored.event !== null) return quoteBlank(stored.event);
  const { key, value } = stored.record;
  return value === null && key !== null ? format.wording.kafka.tombstone(format.inlineValue(key)) : null;
}

/** Lists records without their partition, which the surrounding sentence already names. */
export function recordList(places: readonly PartitionOffset[], world: WorldState, format: Formatter): string {
  const { words, wording } = format;
  const formatItem = (place: PartitionOffset) =>
    words.recordAt(describeRecordContent(place, world, format), wording.reply.offset(place.offset));
  return truncatedList(places, formatItem, format);
}

export function truncatedList<T>(items: readonly T[], formatItem: (item: T) => string, { wording }: Formatter): string {
  const omittedCount = items.length - limits.report.records;
  return (
    items.slice(0, limits.report.records).map(formatItem).join(', ') +
    (omittedCount > 0 ? ` ${wording.furtherItems(omittedCount)}` : '')
  );
}
