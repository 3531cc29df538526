// Whether a consumer group accepts a request about its offsets (rules G8, G9).

import { partitionName, type TopicPartition } from '../../client/topic-partition.ts';
import type { ErrorCode } from '../../errors.ts';
import type { MemberIdentity } from '../../protocol/heartbeat.ts';
import type { ConsumerGroup } from './consumer-group.ts';

/**
 * The current epoch may commit for any partition. An older one may if the member has held each of the request's
 * partitions since then (`ConsumerGroup.validateOffsetCommit`).
 */
export function findEpochError(
  group: ConsumerGroup,
  { memberId, generationId: epoch }: MemberIdentity,
  partitions: readonly TopicPartition[],
): ErrorCode {
  if (epoch < 0 && group.members.size === 0) return null;
  const member = group.members.get(memberId);
  if (!member) return 'UNKNOWN_MEMBER_ID';
  if (epoch === member.epoch) return null;
  const heldThen = new Set(
    [...member.assigned, ...member.revoking].filter(({ since }) => since <= epoch).map(partitionName),
  );
  const isAllowed = epoch < member.epoch && partitions.every((partition) => heldThen.has(partitionName(partition)));
  return isAllowed ? null : 'STALE_MEMBER_EPOCH';
}

/** A member must fetch offsets with its current epoch (`ConsumerGroup.validateOffsetFetch`). */
export function findFetchError(group: ConsumerGroup, memberId: string | null, epoch: number): ErrorCode {
  if (memberId === null && epoch < 0) return null;
  const member = group.members.get(memberId ?? '');
  if (!member) return 'UNKNOWN_MEMBER_ID';
  return epoch === member.epoch ? null : 'STALE_MEMBER_EPOCH';
}
