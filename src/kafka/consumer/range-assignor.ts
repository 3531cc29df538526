import { compareStrings } from '../../base/compare.js';
import { decodeSubscribedTopics, encodeAssignment } from '../protocol/consumer-protocol.js';
import type { JoinedMember } from '../protocol/join-group.js';
import type { SyncGroupRequest } from '../protocol/sync-group.js';

type MemberInfo = Omit<JoinedMember, 'metadata'>;

/** Static members by instance id, then dynamic members by member id (`AbstractPartitionAssignor.MemberInfo`). */
function compareMembers(one: MemberInfo, other: MemberInfo): number {
  if (one.groupInstanceId !== null && other.groupInstanceId !== null)
    return compareStrings(one.groupInstanceId, other.groupInstanceId);
  if (one.groupInstanceId !== null) return -1;
  if (other.groupInstanceId !== null) return 1;
  return compareStrings(one.memberId, other.memberId);
}

/**
 * Kafka's RangeAssignor for one topic: each member gets consecutive partitions. If they do not divide evenly, the first
 * members get one more. Surplus members are idle (rule G10).
 */
export function assignRanges(members: readonly MemberInfo[], partitions: number): Map<string, readonly number[]> {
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

/** The leader's work: divides each topic among the members that subscribe to it. */
export function assignTopics(
  members: readonly JoinedMember[],
  partitionsOf: (topic: string) => number,
): SyncGroupRequest['assignments'] {
  const subscribers = members.map((member) => ({ ...member, topics: decodeSubscribedTopics(member.metadata) ?? [] }));
  const ranges = new Map<string, Map<string, readonly number[]>>();
  for (const topic of new Set(subscribers.flatMap(({ topics }) => topics))) {
    const readers = subscribers.filter(({ topics }) => topics.includes(topic));
    ranges.set(topic, assignRanges(readers, partitionsOf(topic)));
  }
  return subscribers.map(({ memberId, topics }) => ({
    memberId,
    assignment: encodeAssignment(new Map(topics.map((topic) => [topic, ranges.get(topic)?.get(memberId) ?? []]))),
  }));
}
