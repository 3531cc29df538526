import type { Instant } from '../../../common/base/time.ts';
import type { ErrorCode } from '../errors.ts';
import type { MemberIdentity } from '../protocol/heartbeat.ts';
import { type BrokerLink, singleEntry } from './broker-link.ts';
import type { TopicPartition } from './topic-partition.ts';

/** A commit of one offset. */
export interface SentCommit extends TopicPartition {
  readonly offset: number;
  /** Only auto-commit sends the leader epoch of the position. */
  readonly epoch?: number;
  readonly metadata: string;
  /** The client's identity at the time of sending. */
  readonly member: MemberIdentity;
}

/** Java's `ConsumerGroupMetadata`, with which a producer commits for a consumer. */
export interface GroupMetadata extends MemberIdentity {
  readonly groupId: string;
}

export function sendOffsetCommit(
  link: BrokerLink,
  group: string,
  { topic, partition, offset, epoch = -1, metadata, member }: SentCommit,
  now: Instant,
): ErrorCode {
  const { generationId, memberId, groupInstanceId } = member;
  const partitions = [
    { partitionIndex: partition, committedOffset: offset, committedLeaderEpoch: epoch, committedMetadata: metadata },
  ];
  const sender = { groupId: group, generationIdOrMemberEpoch: generationId, memberId, groupInstanceId };
  const { topics } = link.request('OffsetCommit', { ...sender, topics: [{ name: topic, partitions }] }, now);
  return singleEntry(singleEntry(topics).partitions).errorCode;
}
