// Names records and partitions, with no more detail than the run needs.

import { limits } from '../../../common/base/limits.js';
import type { PartitionPlace, PlaceForm } from '../../../common/model/place-text.js';
import type { PartitionOffset } from '../../../common/model/record.js';
import type { WorldState } from '../../../simulator/trace/world-state.js';
import type { Formatter } from '../formatter.js';

/** Only the topic, if it has one partition. */
export function logName(place: PartitionPlace, world: WorldState, format: Formatter, form: PlaceForm): string {
  return isPartitioned(place, world) ? format.partition(place, form) : format.wording.kafka.topic(place.topic, form);
}

export function isPartitioned({ topic }: PartitionPlace, world: WorldState): boolean {
  return (world.partitions.get(topic)?.length ?? 0) > 1;
}

/** Names the partition after a space, but only if another partition has records too. */
export function partitionNote(place: PartitionPlace, world: WorldState, format: Formatter): string {
  const { words } = format;
  const { topic, partition } = place;
  const others = [...world.partitions.values()]
    .flat()
    .filter((log) => log.end > 0 && (log.topic !== topic || log.partition !== partition));
  if (others.length === 0) return '';
  if (others.every((log) => log.topic === topic)) return ` ${words.inPartition(partition)}`;
  return ` ${isPartitioned(place, world) ? words.inLog(format.partition(place)) : words.inTopic(topic)}`;
}

/** Follows the place of a record whose transaction is open or aborted. */
export function transactionNote(place: PartitionOffset, world: WorldState, { wording }: Formatter): string {
  const state = world.stored(place)?.transaction?.state ?? 'committed';
  return state === 'committed' ? '' : wording.kafka.recordIn[state];
}

/** What a record carries: its event, or the deletion of its key. Null if it has neither. */
export function contentOf(place: PartitionOffset, world: WorldState, format: Formatter): string | null {
  const stored = world.stored(place);
  if (!stored || stored.event !== null) return stored?.event ?? null;
  const { key, value } = stored.record;
  return value === null && key !== null ? format.wording.kafka.tombstone(format.value(key)) : null;
}

/** Records of a partition that the sentence has named already. */
export function recordList(places: readonly PartitionOffset[], world: WorldState, format: Formatter): string {
  const { words, wording } = format;
  const textOf = (place: PartitionOffset) =>
    words.recordAt(contentOf(place, world, format), wording.reply.offset(place.offset));
  return truncatedList(places, textOf, format);
}

export function truncatedList<T>(items: readonly T[], textOf: (item: T) => string, { wording }: Formatter): string {
  const omitted = items.length - limits.report.records;
  return (
    items.slice(0, limits.report.records).map(textOf).join(', ') +
    (omitted > 0 ? ` ${wording.furtherItems(omitted)}` : '')
  );
}
