import type { TopicPartition } from '../../client/topic-partition.ts';
import type { Subscriber } from './assignor.ts';
import { type Assignor, compareMembers, type MemberName } from './assignor.ts';

/**
 * Divides one topic: each member gets consecutive partitions. If they do not divide evenly, the first members get one
 * more. Surplus members are idle (rule G10).
 */
export function assignRanges(members: readonly MemberName[], partitions: number): Map<string, readonly number[]> {
  const sorted = [...members].sort(compareMembers);
  const perMember = Math.floor(partitions / sorted.length);
  const extra = partitions % sorted.length;
  return new Map(
    sorted.map(({ memberId }, index) => {
      const first = perMember * index + Math.min(index, extra);
      const length = perMember + (index < extra ? 1 : 0);
      return [memberId, Array.from({ length }, (_, offset) => first + offset)];
    }),
  );
}

/** Kafka's RangeAssignor divides each topic separately, so the first member gets the extra partition of every topic. */
export function range(
  members: readonly (MemberName & Pick<Subscriber, 'topics'>)[],
  partitionCounts: ReadonlyMap<string, number>,
): ReturnType<Assignor> {
  const assignment = new Map(members.map(({ memberId }) => [memberId, [] as TopicPartition[]]));
  for (const [topic, count] of partitionCounts) {
    const subscribers = members.filter(({ topics }) => topics.includes(topic));
    for (const [memberId, numbers] of assignRanges(subscribers, count))
      for (const partition of numbers) assignment.get(memberId)?.push({ topic, partition });
  }
  return assignment;
}
