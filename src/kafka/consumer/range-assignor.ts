import { compareStrings } from '../../base/compare.js';

export interface MemberInfo {
  readonly memberId: string;
  readonly instanceId: string | null;
}

/** Static members by instance id, then dynamic members by member id (`AbstractPartitionAssignor.MemberInfo`). */
function compareMembers(one: MemberInfo, other: MemberInfo): number {
  if (one.instanceId !== null && other.instanceId !== null) return compareStrings(one.instanceId, other.instanceId);
  if (one.instanceId !== null) return -1;
  if (other.instanceId !== null) return 1;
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
